/** The members of a run, the procedures of their operator, and the record of the run. */
@NullMarked
package dev.quoin.tests.torture.cluster;

import org.jspecify.annotations.NullMarked;
