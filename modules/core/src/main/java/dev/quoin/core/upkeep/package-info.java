/** A member's background maintenance: compaction, defragmentation, syncing and the quota. */
@NullMarked
package dev.quoin.core.upkeep;

import org.jspecify.annotations.NullMarked;
