/** Records the requests of one cluster and replays them against another. */
@NullMarked
package dev.quoin.ctl.command.record;

import org.jspecify.annotations.NullMarked;
