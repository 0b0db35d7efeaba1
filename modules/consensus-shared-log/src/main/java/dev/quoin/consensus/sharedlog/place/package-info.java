/**
 * A member's local files: its checkpoint in the shared log, and the log's key. {@code docs/internals/formats.md}
 * describes their formats.
 */
@NullMarked
package dev.quoin.consensus.sharedlog.place;

import org.jspecify.annotations.NullMarked;
