/** Formats stored data as human-readable text. */
@NullMarked
package dev.quoin.core.inspect;

import org.jspecify.annotations.NullMarked;
