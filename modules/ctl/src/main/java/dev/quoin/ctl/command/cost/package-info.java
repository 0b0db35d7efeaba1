/** Reads the cost tables of all members, and merges them. */
@NullMarked
package dev.quoin.ctl.command.cost;

import org.jspecify.annotations.NullMarked;
