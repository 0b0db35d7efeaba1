/** The {@code revert} command, which writes the earlier values of keys back into a running cluster. */
@NullMarked
package dev.quoin.ctl.command.revert;

import org.jspecify.annotations.NullMarked;
