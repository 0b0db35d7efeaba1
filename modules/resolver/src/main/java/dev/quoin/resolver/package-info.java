/** Downloads a plugin and its libraries from Maven repositories. Part of the tools archive, not of the server. */
@NullMarked
package dev.quoin.resolver;

import org.jspecify.annotations.NullMarked;
