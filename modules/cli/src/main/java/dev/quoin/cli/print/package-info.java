/** Output formatting: tables, JSON and progress bars. */
@NullMarked
package dev.quoin.cli.print;

import org.jspecify.annotations.NullMarked;
