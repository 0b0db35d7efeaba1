/** A simulated network between hosts, in virtual time. It can lose, delay and reorder messages, and cut links. */
@NullMarked
package dev.quoin.testkit.sim;

import org.jspecify.annotations.NullMarked;
