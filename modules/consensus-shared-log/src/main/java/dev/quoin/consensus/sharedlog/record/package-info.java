/** The records that members append to the shared log. {@code docs/internals/formats.md} specifies their encoding. */
@NullMarked
package dev.quoin.consensus.sharedlog.record;

import org.jspecify.annotations.NullMarked;
