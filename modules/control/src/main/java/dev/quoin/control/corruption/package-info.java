/** Detects members whose data differs from their peers'. */
@NullMarked
package dev.quoin.control.corruption;

import org.jspecify.annotations.NullMarked;
