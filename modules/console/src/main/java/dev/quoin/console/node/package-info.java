/** Member data that the console shows in addition to API responses. */
@NullMarked
package dev.quoin.console.node;

import org.jspecify.annotations.NullMarked;
