package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.Membership;
import dev.quoin.consensus.sharedlog.place.Claim;
import dev.quoin.consensus.sharedlog.place.Numbering;

/**
 * The result of applying the log so far.
 *
 * @param position the last applied position
 * @param applied the index of the last applied entry
 * @param numbering the mapping from positions to indexes
 * @param membership the current configuration
 * @param claim the current leader's claim
 * @param heartbeats the number of heartbeats read so far. A leader's other records count too
 * @param sum the checksum of the record at {@code position}, or 0 if unknown
 * @param entrySum the checksum of the record of the last applied entry, or 0 if unknown
 */
public record Progress(
        long position,
        long applied,
        Numbering numbering,
        Membership membership,
        Claim claim,
        long heartbeats,
        int sum,
        int entrySum) {}
