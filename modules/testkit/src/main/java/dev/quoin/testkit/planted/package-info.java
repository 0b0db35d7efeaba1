/** Plants bugs in a copy of the code under test, to verify that a test finds them. */
@NullMarked
package dev.quoin.testkit.planted;

import org.jspecify.annotations.NullMarked;
