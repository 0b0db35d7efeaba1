/** Go-compatible parsing and formatting of byte strings, quoted strings, numbers, durations and sizes. */
@NullMarked
package dev.quoin.cli.text;

import org.jspecify.annotations.NullMarked;
