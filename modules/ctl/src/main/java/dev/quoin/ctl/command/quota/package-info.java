/** The command that manages the quotas of key prefixes. */
@NullMarked
package dev.quoin.ctl.command.quota;

import org.jspecify.annotations.NullMarked;
