/** The procedures that give a cluster its origin, and the comparison of the state that they leave on the members. */
@NullMarked
package dev.quoin.tests.torture.origin;

import org.jspecify.annotations.NullMarked;
