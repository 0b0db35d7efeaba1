/** The consensus kit that runs in real time. It needs whole members, on which {@code quoin-testkit} cannot depend. */
@NullMarked
package dev.quoin.junit.consensus;

import org.jspecify.annotations.NullMarked;
