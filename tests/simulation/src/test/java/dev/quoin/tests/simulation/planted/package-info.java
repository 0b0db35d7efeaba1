/** Plants bugs in copies of the real classes, to verify that the simulator finds them. */
@NullMarked
package dev.quoin.tests.simulation.planted;

import org.jspecify.annotations.NullMarked;
