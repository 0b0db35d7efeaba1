package dev.quoin.consensus.sharedlog.place;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A member's durable checkpoint in the shared log.
 *
 * @param numbering the mapping from positions to indexes
 * @param claims the claims that a restart may need, by index: all after the durable state and the last one before it
 * @param index the last index of a durable state
 * @param position the position that this state covers. It is past the index's position if only records without effect
 *     follow
 * @param sum the checksum of the record at that position, or 0 if unknown
 * @param keyed true if the log has a key, in which case a member must not continue without it
 */
public record Place(
        Numbering numbering, NavigableMap<Long, Claim> claims, long index, long position, int sum, boolean keyed) {
    /** Copies the claims. */
    public Place {
        claims = new TreeMap<>(claims);
    }

    /** Returns the checkpoint of a member that has a state at the given index and has read nothing. */
    public static Place beginning(long index) {
        return new Place(Numbering.unknown(index), new TreeMap<>(), index, 0, 0, false);
    }

    /** Returns the checkpoint of a member whose state was imported with the given index and term. */
    public static Place seeded(long index, long term) {
        Place place = beginning(index);
        return term == 0 ? place : place.claimed(index, new Claim(term, Claim.NONE.leader()));
    }

    /** Returns a copy without the claims after the applied index, which will be read again. */
    public Place upTo(long applied) {
        return new Place(numbering, claims.headMap(applied, true), index, position, sum, keyed);
    }

    /** Returns a copy with the numbering from the founding record. */
    public Place founded(Numbering known) {
        return new Place(known, claims, index, position, sum, keyed);
    }

    /** Returns a copy that records that the log has a key. */
    public Place withKey() {
        return new Place(numbering, claims, index, position, sum, true);
    }

    /** Returns a copy with an additional claim. */
    public Place claimed(long at, Claim claim) {
        Place next = new Place(numbering, claims, index, position, sum, keyed);
        next.claims.put(at, claim);
        return next;
    }

    /** Returns a copy for a newer durable state, without obsolete claims. */
    public Place durable(long lastIndex, long upTo, int sumThere) {
        Place next = new Place(numbering, claims, lastIndex, upTo, sumThere, keyed);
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
