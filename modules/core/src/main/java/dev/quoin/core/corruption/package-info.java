/** Detects members whose data differs from their peers'. */
@NullMarked
package dev.quoin.core.corruption;

import org.jspecify.annotations.NullMarked;
