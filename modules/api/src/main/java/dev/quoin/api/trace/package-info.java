/** The tracing contract, which measures how long individual requests spend in each part of the cluster. */
@NullMarked
package dev.quoin.api.trace;

import org.jspecify.annotations.NullMarked;
