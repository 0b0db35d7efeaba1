/** Snapshot transfer to members whose position precedes the start of the shared log. */
@NullMarked
package dev.quoin.consensus.sharedlog.snapshot;

import org.jspecify.annotations.NullMarked;
