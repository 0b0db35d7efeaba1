/** Runs every large request on every transport and backend, with clients that read, stall and disconnect. */
@NullMarked
package dev.quoin.tests.robustness.matrix;

import org.jspecify.annotations.NullMarked;
