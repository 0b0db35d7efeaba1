/** The {@code make-mirror} command. */
@NullMarked
package dev.quoin.ctl.command.mirror;

import org.jspecify.annotations.NullMarked;
