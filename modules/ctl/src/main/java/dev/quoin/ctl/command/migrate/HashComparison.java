package dev.quoin.ctl.command.migrate;

import dev.quoin.cli.print.Progress;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.rpc.HashKVResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The hashes of all members at one revision.
 *
 * @param failures one line for each member that returned no hash
 * @param isEmpty true if the hashes differ and no member has a key. etcd's hash then changes while it compacts
 */
record HashComparison(List<HashKVResponse> hashes, List<String> failures, boolean isEmpty) {
    /** The maximum number of attempts to compare the hashes. A concurrent compaction can invalidate an attempt. */
    private static final int ATTEMPTS = 3;

    /**
     * Compares the members' hashes to confirm that all members have the same data. Returns one line for each problem
     * found.
     */
    static List<String> blockers(Run run, List<MemberState> members) {
        HashComparison comparison = of(run, members);
        for (int i = 1; i < ATTEMPTS && !comparison.isPossible(); i++) {
            comparison = of(
                    run,
                    members.stream()
                            .map(seen -> MemberState.of(run, seen.member()))
                            .toList());
        }
        return comparison.blockers();
    }

    private static HashComparison of(Run run, List<MemberState> members) {
        long revision = members.stream()
                .mapToLong(seen -> seen.status().getHeader().getRevision())
                .min()
                .orElse(0);
        List<HashKVResponse> hashes = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (MemberState seen : members) {
            try (Progress _ = Progress.elapsedAtTerminal(run.err(), "waiting for the hash of " + seen.name())) {
                hashes.add(seen.hash(run, revision));
            } catch (MemberState.NoResponseException e) {
                failures.add(seen.name() + " returned no hash: " + e.getMessage());
            }
        }
        boolean differs =
                hashes.stream().map(HashKVResponse::getHash).distinct().count() > 1;
        return new HashComparison(hashes, failures, differs && areEmpty(run, members, revision));
    }

    private static boolean areEmpty(Run run, List<MemberState> members, long revision) {
        try {
            for (MemberState seen : members) {
                if (!seen.isEmpty(run, revision)) {
                    return false;
                }
            }
            return true;
        } catch (MemberState.NoResponseException e) {
            return false;
        }
    }

    private boolean isPossible() {
        return failures.isEmpty() && allHaveSame(HashKVResponse::getCompactRevision);
    }

    List<String> blockers() {
        if (!failures.isEmpty()) {
            return failures;
        }
        if (!isPossible()) {
            return List.of("the hashes cannot be compared, because the members have "
                    + "different compact revisions: put a key, and try again");
        }
        if (isEmpty) {
            return List.of("the hashes cannot be compared, because the store has no keys: put a key, and try again");
        }
        return allHaveSame(HashKVResponse::getHash)
                ? List.of()
                : List.of(
                        "the members have different hashes: see endpoint hashkv --cluster, and replace the one that differs");
    }

    private boolean allHaveSame(ToLongFunction<HashKVResponse> field) {
        return hashes.stream().mapToLong(field).distinct().count() <= 1;
    }
}
