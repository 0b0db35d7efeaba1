/** Commands for membership, endpoints and cluster maintenance. */
@NullMarked
package dev.quoin.ctl.command.cluster;

import org.jspecify.annotations.NullMarked;
