/** The constants of the core's tricks for speed. */
@NullMarked
package dev.quoin.core.tuning;

import org.jspecify.annotations.NullMarked;
