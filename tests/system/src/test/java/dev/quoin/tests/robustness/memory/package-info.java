/** Tests of a node under memory limits, including responses that exceed its budget. */
@NullMarked
package dev.quoin.tests.robustness.memory;

import org.jspecify.annotations.NullMarked;
