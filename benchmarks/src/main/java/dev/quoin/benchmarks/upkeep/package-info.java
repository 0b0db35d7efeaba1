/** The benchmark {@code bench upkeep}, which times the operations that read or copy a whole store. */
@NullMarked
package dev.quoin.benchmarks.upkeep;

import org.jspecify.annotations.NullMarked;
