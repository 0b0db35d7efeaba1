/** The {@code check perf} and {@code check datascale} commands. */
@NullMarked
package dev.quoin.ctl.command.check;

import org.jspecify.annotations.NullMarked;
