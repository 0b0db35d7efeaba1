/** The peer transport for a single-member cluster. */
@NullMarked
package dev.quoin.server.peer;

import org.jspecify.annotations.NullMarked;
