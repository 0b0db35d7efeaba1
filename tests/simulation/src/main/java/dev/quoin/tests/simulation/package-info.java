/** Runs Quoin members in the simulator, with the real core and consensus engine on the in-memory backend. */
@NullMarked
package dev.quoin.tests.simulation;

import org.jspecify.annotations.NullMarked;
