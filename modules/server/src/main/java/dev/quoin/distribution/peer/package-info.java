/** The peer transport for a single-member cluster. */
@NullMarked
package dev.quoin.distribution.peer;

import org.jspecify.annotations.NullMarked;
