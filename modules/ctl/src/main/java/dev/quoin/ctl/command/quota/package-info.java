/** The commands that measure key prefixes, and manage their quotas and the limits of clients. */
@NullMarked
package dev.quoin.ctl.command.quota;

import org.jspecify.annotations.NullMarked;
