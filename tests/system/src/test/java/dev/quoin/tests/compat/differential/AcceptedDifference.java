package dev.quoin.tests.compat.differential;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.List;
import java.util.Set;

/**
 * An accepted difference between etcd and Quoin. The servers must match in everything that is not listed as an accepted
 * difference.
 *
 * @param steps the steps to which the difference applies
 * @param notCompared a regular expression for the part of the response to ignore. If it is empty, the step is skipped
 *     entirely, because running the step would make the two stores diverge
 * @param reason why the difference is accepted
 */
record AcceptedDifference(Which steps, String notCompared, String reason) {

    private static final String NOT_TAKEN = "";

    /** Chooses steps. */
    interface Which {
        /** Returns true if the step is selected. {@code compactions} holds the revisions of earlier compactions. */
        boolean includes(Step step, Set<Long> compactions);
    }

    static final List<AcceptedDifference> TABLE = List.of(
            new AcceptedDifference(
                    (step, compactions) -> step.request() instanceof TxnRequest txn && Overlap.in(txn),
                    NOT_TAKEN,
                    "a transaction that puts a key and deletes it too is rejected in any order and depth; etcd accepts"
                            + " some"),
            new AcceptedDifference(
                    (step, compactions) -> step.request() instanceof AlarmRequest alarm && alarm.getActionValue() > 2,
                    NOT_TAKEN,
                    "an unknown alarm action crashes etcd; Quoin responds and does nothing"),
            new AcceptedDifference(
                    (step, compactions) -> step.request() instanceof MemberUpdateRequest update
                            && update.getPeerURLsList().stream().noneMatch(url -> url.startsWith("http")),
                    NOT_TAKEN,
                    "Quoin validates member URLs first; etcd accepts any text as a URL, or" + " none"),
            new AcceptedDifference(
                    (step, compactions) -> step.toString().contains("keys_only: true"),
                    " lease: \\d+",
                    "keys without values keep their lease, as in etcd up to 3.6; etcd 3.7 leaves it out unless they"
                            + " are sorted by value"),
            new AcceptedDifference(
                    (step, compactions) -> step.kind() == Step.Kind.COLLECT
                            && ((RangeRequest) step.request()).getSortTarget() != RangeRequest.SortTarget.KEY,
                    " (kvs|count|more).*",
                    "etcd sorts each chunk of a stream and resumes after its last key, so some keys appear twice"
                            + " and others not at all"),
            new AcceptedDifference(
                    (step, compactions) ->
                            step.request() instanceof HashKVRequest hash && compactions.contains(hash.getRevision()),
                    NOT_TAKEN,
                    "etcd computes a hash with every compaction and keeps returning it; in Quoin only a hash requested"
                            + " before the compaction is kept"));

    static boolean avoids(Step step, Set<Long> compactions) {
        return TABLE.stream().anyMatch(row -> row.notCompared.isEmpty() && row.steps.includes(step, compactions));
    }

    /**
     * Returns true if a step repeats a lock or campaign call from before a compaction. Quoin then cannot tell whether
     * the earlier call has waited, so it rewrites the key to prevent two winners, and is one revision ahead of etcd.
     */
    static boolean rewritesLockKey(Step step, List<Step> earlier) {
        return (step.method() == EtcdMethods.LOCK_LOCK || step.method() == EtcdMethods.ELECTION_CAMPAIGN)
                && earlier.stream()
                        .dropWhile(other -> !step.request().equals(other.request()))
                        .anyMatch(other -> other.method() == EtcdMethods.KV_COMPACT);
    }

    static String without(Step step, String response) {
        String rest = response;
        for (AcceptedDifference row : TABLE) {
            if (!row.notCompared.isEmpty() && row.steps.includes(step, Set.of())) {
                rest = rest.replaceAll(row.notCompared, "");
            }
        }
        return rest;
    }
}
