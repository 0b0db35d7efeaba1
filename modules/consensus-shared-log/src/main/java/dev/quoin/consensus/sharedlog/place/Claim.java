package dev.quoin.consensus.sharedlog.place;

import dev.quoin.consensus.sharedlog.record.Writer;

/**
 * A claim to leadership.
 *
 * @param term the claimed term
 * @param leader the process that appended the claim
 */
public record Claim(long term, Writer leader) {
    /** The placeholder that applies before the first claim. */
    public static final Claim NONE = new Claim(0, Writer.NONE);
}
