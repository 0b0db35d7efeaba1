package dev.quoin.consensus.sharedlog.place;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A member's durable checkpoint, which records how far the member has processed the shared log.
 *
 * @param numbering the mapping from positions to indexes
 * @param claims the leadership claims that may be needed after a restart, keyed by index. These are the claim in effect
 *     at {@code index} and all later claims
 * @param index the last index of the state machine's durable state
 * @param position the last log position that the durable state covers. This can be later than the position of
 *     {@code index}, if the records in between do not affect the state
 * @param sum the checksum of the record at {@code position}, or 0 if unknown
 * @param keyed true if the log has an encryption key, in which case a member must not continue without that key
 */
public record Checkpoint(
        Numbering numbering, NavigableMap<Long, Claim> claims, long index, long position, int sum, boolean keyed) {
    /** Copies the claims. */
    public Checkpoint {
        claims = new TreeMap<>(claims);
    }

    /** Returns the checkpoint of a member that has a state at the given index and has read nothing. */
    public static Checkpoint initial(long index) {
        return new Checkpoint(Numbering.unknown(index), new TreeMap<>(), index, 0, 0, false);
    }

    /** Returns the checkpoint of a member whose state was imported with the given index and term. */
    public static Checkpoint seeded(long index, long term) {
        Checkpoint checkpoint = initial(index);
        return term == 0 ? checkpoint : checkpoint.claimed(index, new Claim(term, Claim.NONE.leader()));
    }

    /** Returns a copy without the claims after the applied index. Those claims will be read from the log again. */
    public Checkpoint upTo(long applied) {
        return new Checkpoint(numbering, claims.headMap(applied, true), index, position, sum, keyed);
    }

    /** Returns a copy with the numbering from the founding record. */
    public Checkpoint founded(Numbering known) {
        return new Checkpoint(known, claims, index, position, sum, keyed);
    }

    /**
     * Returns the checkpoint with which an {@linkplain Numbering#isInitial initial} state reads a founding record
     * again.
     */
    public Checkpoint unfounded(long applied) {
        Numbering unknown = new Numbering(0, numbering.index(), numbering.members());
        return new Checkpoint(unknown, claims.headMap(numbering.index(), true), applied, 0, 0, false);
    }

    /** Returns a copy that records that the log has a key. */
    public Checkpoint withKey() {
        return new Checkpoint(numbering, claims, index, position, sum, true);
    }

    /** Returns a copy with an additional claim. */
    public Checkpoint claimed(long at, Claim claim) {
        Checkpoint next = new Checkpoint(numbering, claims, index, position, sum, keyed);
        next.claims.put(at, claim);
        return next;
    }

    /** Returns a copy for a newer durable state, without obsolete claims. */
    public Checkpoint durable(long lastIndex, long upTo, int sumThere) {
        Checkpoint next = new Checkpoint(numbering, claims, lastIndex, upTo, sumThere, keyed);
        Map.Entry<Long, Claim> last = next.claims.floorEntry(lastIndex);
        if (last != null) {
            next.claims.headMap(last.getKey(), false).clear();
        }
        return next;
    }

    /** Returns the last claim. */
    public Claim claim() {
        return claims.isEmpty() ? Claim.NONE : claims.lastEntry().getValue();
    }

    /** Returns the log position after which to resume, given the applied index. */
    public long resume(long applied) {
        if (!numbering.isKnown()) {
            return 0;
        }
        long exact = numbering.positionOf(applied);
        return applied >= index && applied >= numbering.lastFounder() ? Math.max(position, exact) : exact;
    }
}
