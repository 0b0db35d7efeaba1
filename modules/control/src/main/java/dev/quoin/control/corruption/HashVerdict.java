package dev.quoin.control.corruption;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of comparing hashes. As in etcd, a member is corrupt if its hash differs from the hash that a majority of
 * the voters shares. If no hash has a majority, the whole cluster is reported as corrupt, using member ID 0.
 *
 * @param complete whether all members were compared
 * @param corrupt the members that differ
 */
record HashVerdict(boolean complete, List<Long> corrupt) {
    /**
     * Compares the hashes.
     *
     * @param hashes the known hashes by member ID
     * @param members the total number of members
     */
    static HashVerdict of(Map<Long, Integer> hashes, int members) {
        Map<Integer, List<Long>> byHash = new TreeMap<>(hashes.entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue, Collectors.mapping(Map.Entry::getKey, Collectors.toList()))));
        boolean complete = hashes.size() == members;
        if (byHash.size() == 1) {
            return new HashVerdict(complete, List.of());
        }
        int quorum = members / 2 + 1;
        boolean agreed = byHash.values().stream().anyMatch(ids -> ids.size() >= quorum);
        if (!agreed) {
            return new HashVerdict(complete, List.of(0L));
        }
        return new HashVerdict(
                complete,
                byHash.values().stream()
                        .filter(ids -> ids.size() < quorum)
                        .flatMap(List::stream)
                        .sorted(Long::compareUnsigned)
                        .toList());
    }

    /**
     * Compares the hashes, and lets only the voters decide which hash is right, if there are several voters.
     *
     * @param members the total number of members, including learners
     */
    static HashVerdict of(Map<Long, Integer> hashes, int members, Set<Long> voters) {
        HashVerdict ofAll = of(hashes, members);
        if (ofAll.corrupt().isEmpty() || voters.size() == 1) {
            return ofAll;
        }
        List<Long> outvoted = outvoted(hashes, voters);
        return new HashVerdict(ofAll.complete(), outvoted == null ? List.of(0L) : outvoted);
    }

    /**
     * Returns the members whose hash differs from the hash that a majority of the voters shares, or null if there is no
     * such majority. Learners do not count toward it, because several of them may have copied the same corrupt leader.
     * A single voter outvotes no other member.
     */
    static @Nullable List<Long> outvoted(Map<Long, Integer> hashes, Set<Long> voters) {
        for (Integer candidate : hashes.values()) {
            if (voters.stream().map(hashes::get).filter(candidate::equals).count() > voters.size() / 2) {
                List<Long> others = hashes.keySet().stream()
                        .filter(id -> !candidate.equals(hashes.get(id)))
                        .sorted(Long::compareUnsigned)
                        .toList();
                return voters.size() > 1 || others.isEmpty() ? others : null;
            }
        }
        return null;
    }
}
