package dev.quoin.consensus.sharedlog.runtime;

import java.util.Arrays;

/**
 * The last record that this member has read, which the log must hold when it stores an append.
 *
 * @param prefix the first bytes of the record, which make it unique
 * @param pass counts the times that reading has resumed. An anchor follows all earlier anchors of its pass in one log
 */
record Anchor(long position, byte[] prefix, int pass) {
    private static final int MAX_PREFIX_BYTES = 256;

    static Anchor of(long position, byte[] record, int pass) {
        return new Anchor(position, Arrays.copyOf(record, Math.min(record.length, MAX_PREFIX_BYTES)), pass);
    }
}
