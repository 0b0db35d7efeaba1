/** The faults of a run and their schedule. */
@NullMarked
package dev.quoin.tests.torture.fault;

import org.jspecify.annotations.NullMarked;
