package dev.quoin.control.corruption;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The immutable result of a comparison.
 *
 * @param isScan true if the values are scan checksums, which never decide that a member is corrupt
 * @param hashes the known values by member ID, including this member's own
 * @param members the total number of members
 * @param missedRunningMember true if a peer returned no hash, although it responds
 */
record Findings(
        long ownId,
        boolean isScan,
        Map<Long, Integer> hashes,
        int members,
        Set<Long> voters,
        boolean missedRunningMember) {
    HashVerdict verdict() {
        return HashVerdict.of(hashes, members, voters);
    }

    /** Returns the members that a majority of the voters contradicts. */
    List<Long> outvoted() {
        List<Long> outvoted = HashVerdict.outvoted(hashes, voters);
        return outvoted == null ? List.of() : outvoted;
    }

    /** Returns true if a majority of the voters has this member's hash. */
    boolean isConfirmed() {
        List<Long> outvoted = HashVerdict.outvoted(hashes, voters);
        return outvoted != null && !outvoted.contains(ownId);
    }

    /** Returns true if some voter has a different hash than this member. */
    boolean isContradicted() {
        return voters.stream()
                .anyMatch(id -> hashes.containsKey(id) && !Objects.equals(hashes.get(id), hashes.get(ownId)));
    }

    /** Returns true if some voter, which may be this member, has this member's hash. */
    boolean isSupported() {
        return voters.stream().anyMatch(id -> Objects.equals(hashes.get(id), hashes.get(ownId)));
    }

    /** Returns true if any two members have different hashes. */
    boolean hasDifference() {
        return Set.copyOf(hashes.values()).size() > 1;
    }
}
