/** The command that manages the quotas of key prefixes and the limits of clients. */
@NullMarked
package dev.quoin.ctl.command.quota;

import org.jspecify.annotations.NullMarked;
