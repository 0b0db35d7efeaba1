/** Debug pages for a running node. */
@NullMarked
package dev.quoin.server.debug;

import org.jspecify.annotations.NullMarked;
