/** Forwards browser calls to this member's API, as a transport does. */
@NullMarked
package dev.quoin.console.call;

import org.jspecify.annotations.NullMarked;
