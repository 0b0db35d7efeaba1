/** Tracing of calls: their waits, and the stages of their requests on each member. */
@NullMarked
package dev.quoin.core.trace;

import org.jspecify.annotations.NullMarked;
