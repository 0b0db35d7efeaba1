/** A JUnit extension that runs a cluster in the test's process. */
@NullMarked
package dev.quoin.junit;

import org.jspecify.annotations.NullMarked;
