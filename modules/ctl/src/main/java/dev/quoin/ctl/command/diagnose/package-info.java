/** The {@code diagnose} command, which finds the causes of trouble in the members' cost tables. */
@NullMarked
package dev.quoin.ctl.command.diagnose;

import org.jspecify.annotations.NullMarked;
