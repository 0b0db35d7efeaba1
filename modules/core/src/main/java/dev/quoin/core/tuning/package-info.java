/** The settings of the core's optimizations. */
@NullMarked
package dev.quoin.core.tuning;

import org.jspecify.annotations.NullMarked;
