/** The {@code lock} and {@code elect} commands and their sessions. */
@NullMarked
package dev.quoin.ctl.command.lock;

import org.jspecify.annotations.NullMarked;
