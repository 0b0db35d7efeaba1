/** The clients of a run, and the checks of their responses. */
@NullMarked
package dev.quoin.tests.torture.traffic;

import org.jspecify.annotations.NullMarked;
