/** The commands {@code history} and {@code revert}, which show the changes of keys and undo them. */
@NullMarked
package dev.quoin.ctl.command.revert;

import org.jspecify.annotations.NullMarked;
