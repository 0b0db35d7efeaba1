package dev.quoin.tests.simulation.planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.simulation.QuoinMembers;
import dev.quoin.tests.simulator.ClusterRun;
import dev.quoin.tests.simulator.Feature;
import dev.quoin.tests.simulator.MemberFactory;
import dev.quoin.tests.simulator.Origin;
import dev.quoin.tests.simulator.Scenario;
import dev.quoin.tests.simulator.SeedResult;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plants bugs in copies of the real classes. Each bug has a scenario that targets it. The simulator must find a
 * violation within 500 runs of that scenario, each with a different seed. In an unmodified copy, the simulator must
 * find no violation.
 */
@Tag("full")
class PlantedBugsTest {
    private static final int MAX_SEEDS = 500;
    private static final int CLEAN_SEEDS = 10;

    private final Compiler compiler = new Compiler();

    @Test
    void acknowledgedBeforeSynced() {
        find(
                PlantedBug.of("acknowledged entries are synced only with the next batch")
                        .inConsensus("runtime/log/LogWriter", "log.flush(true);", "log.flush(false);")
                        .inConsensus(
                                "runtime/log/LogWriter",
                                "taken++;\n",
                                "if (taken == 0) { log.flush(true); }\n        taken++;\n"),
                "");
    }

    @Test
    void revisionUsedTwice() {
        find(
                PlantedBug.of("the last revision of a multi-revision batch is not recorded")
                        .inCore("store/Store", "if (!revisions.isEmpty()) {", "if (revisions.size() == 1) {"),
                "");
    }

    @Test
    void storeAheadOfLogWithoutMark() {
        find(
                PlantedBug.of(
                                "a committed entry is applied before it is durable locally, and the store does not say so")
                        .inCore("apply/Applier", "ahead.writeTo(txn);", ""),
                "but the store has applied entries up to");
    }

    @Test
    void writeProposedAgainTooEarly() {
        find(
                PlantedBug.of("a write is proposed again when a new leader is known, before its first entry is applied")
                        .inCore(
                                "propose/PendingRequests",
                                "lastBefore = sequence.get();",
                                "lastBefore = sequence.get(); termBegun(term);"),
                "in the log twice");
    }

    @Test
    void leaseEndedByFollower() {
        find(
                PlantedBug.of("a former leader keeps expiring leases")
                        .inNode(
                                "AppliedEvents",
                                "storage.lessor.leading(leaderId == ownId);",
                                "if (leaderId == ownId) { storage.lessor.leading(true); }"),
                "lease");
    }

    @Test
    void eventSkippedOnCatchUp() {
        find(
                PlantedBug.of("a watch that catches up skips one revision between two batches")
                        .inCore(
                                "watch/CatchUp",
                                "member.next = Math.max(member.next, through + 1);",
                                "member.next = Math.max(member.next, through + 2);"),
                "watch");
    }

    @Test
    void stalledLeaderKeepsLeading() {
        find(
                PlantedBug.of("a stalled leader does not transfer leadership")
                        .inConsensus("runtime/RaftDriver", "if (stalls.shouldTransfer(node)) {", "if (false) {"),
                Scenario.FAULTY_MEMBER,
                "is faulty");
    }

    @Test
    void readRoundIgnoresEarlierAttempts() {
        find(
                PlantedBug.of("a read round accepts only the response to its last attempt")
                        .inConsensus(
                                "runtime/ReadBarriers",
                                "isOfCurrentRound(response.requestId())",
                                "response.requestId() == nextId - 1"),
                Scenario.SLOW_LINKS,
                "KV_RANGE while the links are slow");
    }

    @Test
    void leasesTakenOverWithoutBarrier() {
        find(
                withoutLeaseBarrier("a new leader takes leases over from a lagging store"),
                Scenario.LONG_LEASES,
                "promised until");
    }

    /**
     * Each of three safeguards is enough to prevent this bug, so the test removes all three. The test also uses only
     * seeds that start with snapshot files. A staged snapshot cannot trigger the bug, because a member acknowledges a
     * staged snapshot only after installing it.
     */
    @Test
    void leasesNotTakenOverAfterSnapshot() {
        find(
                withoutLeaseBarrier("a leader does not time the leases of a snapshot that it installs")
                        .inNode("AppliedEvents", "storage.lessor.storeReplaced();", "")
                        .inConsensus("runtime/StallMonitor", "if (work.isInstalling()) {", "if (false) {"),
                withSnapshotFiles(Scenario.INSTALLING_LEADER),
                "all leases have ended",
                "was promised at");
    }

    private static PlantedBug withoutLeaseBarrier(String what) {
        return PlantedBug.of(what).inCore("lease/Lessor", "barrier = readBarrier;", "");
    }

    @Test
    void membershipChangeAppliedOverLaterSnapshot() {
        find(
                PlantedBug.of("a membership change alters the configuration of a later snapshot")
                        .inConsensus("runtime/RaftDriver", " && decision.index() > restoredIndex", ""),
                Scenario.OVERTAKING_SNAPSHOTS,
                "a different configuration");
    }

    @Test
    void logTruncatedBeforeStagedSnapshotIsCommitted() {
        find(
                PlantedBug.of("the log is truncated before the store has switched to a staged snapshot")
                        .inConsensus("runtime/RaftWork", "toLog.hold(true);", ""),
                Scenario.LARGE_REQUESTS,
                "has discarded its log",
                "the store has applied entries only up to");
    }

    @Test
    void soleVoterReadsWithoutBarrierDuringPromotion() {
        find(
                PlantedBug.of("a sole voter reads without a barrier while it promotes a learner")
                        .inConsensus("runtime/PublishedStatus", "&& config.learners().isEmpty()", "")
                        .inConsensus("runtime/PublishedStatus", " && !node.hasPendingConfChange()", ""),
                Scenario.SOLE_VOTER,
                "allows a linearizable read");
    }

    @Test
    void partlyAppliedRevisionNotRolledBack() {
        find(
                PlantedBug.of("a start after a crash keeps the parts of an unfinished revision")
                        .inCore("store/UnfinishedRevision", "more = rows.first();", "more = false;"),
                Scenario.LARGE_REQUESTS,
                "");
    }

    @Test
    void deletionEndsAfterFirstChunk() {
        find(
                PlantedBug.of("a deletion ends after its first chunk of keys")
                        .inCore("store/StoreTxn", "records.clear();", "more = false;"),
                "");
    }

    @Test
    void revocationEndsAfterFirstChunk() {
        find(
                PlantedBug.of("a revocation deletes only the first chunk of the lease's keys")
                        .inCore(
                                "store/StoreTxn",
                                "LeaseKeys.chunk(txn, lease, Keys.after(keys.getLast()), chunkBytes)",
                                "List.of()"),
                "");
    }

    @Test
    void splitOfKeyBlockLosesCount() {
        find(
                PlantedBug.of("a split counts too few keys in the second block")
                        .inCore("store/BlockCounts", "full.count - half);", "full.count - half - 1);"),
                "");
    }

    @Test
    void readersSeePartOfRevision() {
        find(
                PlantedBug.of("readers see the committed parts of an unfinished revision")
                        .inCore(
                                "store/StoreView",
                                "this.hasUnfinished = hasUnfinished;",
                                "this.hasUnfinished = false;"),
                Scenario.LARGE_REQUESTS,
                "a range is wrong");
    }

    @Test
    void commitOfMembershipChangeLostInTornWrite() {
        find(
                PlantedBug.of("a torn write leaves the configuration two changes behind the log")
                        .inConsensus("runtime/RaftMember", "LoggedChanges.inferCommit(log);", ""),
                Scenario.STALE_MEMBER_LISTS,
                "an outdated majority");
    }

    @Test
    void snapshotDoesNotEnableTokens() {
        find(
                PlantedBug.of("only a start enables tokens, and a snapshot does not")
                        .inNode(
                                "AuthParts",
                                "tokens.disabled();",
                                "tokens.disabled(); if (rules.now().enabled()) { tokens.enabled(); }")
                        .inNode(
                                "AuthParts",
                                "if (AuthRows.enabled(state)) {",
                                "if (AuthRows.enabled(state) && rules.now().revision() == 0) {"),
                PlantedBugsTest::hasSimpleTokens,
                "valid");
    }

    @Test
    void snapshotKeepsRevokedTokens() {
        find(
                PlantedBug.of("a snapshot keeps revoked tokens").inNode("AuthParts", "tokens.disabled();", ""),
                PlantedBugsTest::hasSimpleTokens,
                "accepted a revoked token");
    }

    @Test
    void lateCleanupDeletesKeyOfWinner() {
        find(
                PlantedBug.of("a cancelled call deletes the key of its retry, which wins without it")
                        .inConcurrency(
                                "Contender",
                                "KvRequests.modifiedAt(key, written)",
                                "KvRequests.createdAt(key, created)")
                        .inConcurrency("Contender", "range(KvRequests.get(key), this::confirm);", "win(entered);"),
                seed -> true,
                "is not the oldest");
    }

    @Test
    void comparisonsReadStaleState() {
        find(
                PlantedBug.of("a transaction with only comparisons needs no read barrier")
                        .inCore("kv/TxnExecution", "txn.getSuccessCount() + txn.getFailureCount() > 0", "true"),
                seed -> true,
                "a response at revision");
    }

    @Test
    void lastVoterRemoved() {
        find(
                PlantedBug.of("a removal is checked only once, and the last voter is not protected")
                        .inControl(
                                "membership/ChangeQueue",
                                "agent.schedule(RETRY, this);",
                                "agent.schedule(RETRY, () -> consensus.change(change, this));")
                        .inControl("membership/QuorumGuard", " && started(rest) > 0", "")
                        .inConsensus("algorithm/confchange/ConfChange", "config.voters().size() == 1", "false"),
                Scenario.SOLE_VOTER,
                "would leave no voter");
    }

    @Test
    void revokedLeaseRenewed() {
        find(
                PlantedBug.of("a leader renews a lease whose revocation it has not applied")
                        .inCore("lease/LeaseQueries", "!lessor.revocations().mayBePending(id) && ", "")
                        .inCore("lease/LeaseQueries", "!lessor.revocations().contains(id)", "true"),
                Scenario.FAULTY_MEMBER,
                "was promised at");
    }

    @Test
    void outdatedMemberListsAdmitWipedVoter() {
        find(
                PlantedBug.of("a peer with an uncommitted membership change confirms that an ID is unused")
                        .inConsensus("runtime/RaftMember", "published.hasUncommittedChange()", "false"),
                Scenario.STALE_MEMBER_LISTS,
                "which had other data");
    }

    @Test
    void fullVoterCountsAsHealthy() {
        find(
                PlantedBug.of("a membership change may make the quorum depend on a full voter")
                        .inControl("view/MemberState", " && !health.isFullOrStalled()", ""),
                Scenario.FULL_VOLUME,
                "while a volume is full");
    }

    @Test
    void divergedLearnerRaisesAlarm() {
        find(
                PlantedBug.of("a starting learner that differs from the only voter raises an alarm")
                        .inControl("corruption/CorruptionRules", "state.isRunning() && self.learner()", "false"),
                Scenario.DIVERGED_MEMBER,
                "members raise an alarm");
    }

    @Test
    void serializableReadIgnoresRelayedResponses() {
        find(
                PlantedBug.of("a member forgets that it has relayed responses that are newer than its store")
                        .inCore("relay/Relay", "shownIndex = Math.max(shownIndex, reply.applied());", ""),
                Scenario.FAULTY_MEMBER,
                "a response at revision");
    }

    @Test
    void stuckMemberKeepsServing() {
        find(
                PlantedBug.of("a member that applies nothing keeps relaying writes and renewing leases")
                        .inCore("health/Condition", "LAG(State.STUCK)", "LAG(State.IMPAIRED)")
                        .inCore("health/MemberHealth", "volumeFull && isStalled()", "false"),
                Scenario.FAULTY_MEMBER,
                "delivers no events");
    }

    @Test
    void deferredStreamLosesRequest() {
        find(
                PlantedBug.of("a stream that has waited for a login loses its request")
                        .inCore("auth/identity/DeferredStream", "opened.onMessage(message);", ""),
                seed -> Scenario.of(seed) == Scenario.MIXED && hasSimpleTokens(seed),
                "responds to the stream");
    }

    @Test
    void rolledBackMemberIgnoresMissingVoters() {
        find(
                PlantedBug.of("a rolled-back member votes before all voters have reported")
                        .inCore("peer/RestrictedFollower", "if (!missing.isEmpty()) {", "if (false) {"),
                Scenario.RESTORED_VOLUMES,
                "another snapshot",
                "allows a linearizable read",
                "applies a different entry",
                "after forgotten votes");
    }

    @Test
    void rolledBackMemberKeepsItsMatchIndex() {
        find(
                PlantedBug.of("a leader readmits a rolled-back member without forgetting what it has acknowledged")
                        .inConsensus("runtime/member/PendingReadmissions", "node.forgetProgress(each.member);", ""),
                "");
    }

    @Test
    void forkedHistoriesAreNotCompared() {
        find(
                PlantedBug.of("members ignore a peer's checksum of the applied entries")
                        .inCore("peer/HistoryComparison", "history.summary().contradicts(claim.history())", "false"),
                Scenario.FORKED_HISTORY,
                "another snapshot",
                "has joined another history",
                "volume snapshots were restored");
    }

    @Test
    void wipedFounderForgetsItsRefusal() {
        find(
                PlantedBug.of("a sole founder does not record that a former peer has reached it")
                        .inCore("peer/RollbackGuard", "mustStop = true;\n        floors.save();", "mustStop = true;"),
                seed -> Origin.of(seed, new QuoinMembers()) == Origin.GROWN,
                "serves, although it has lost its data");
    }

    @ParameterizedTest
    @MethodSource("dev.quoin.tests.simulation.planted.GateBugs#all")
    void gateSeedsFindBug(GateBugs.Case planted) {
        Map<String, byte[]> classes = compiler.compile(planted.bug());
        MemberFactory members =
                planted.usesSharedLog() ? BuggyMembers.membersOnSharedLog(classes) : BuggyMembers.members(classes);
        // A bug may break several rules, and the case names the check that it tests.
        assertThat(LongStream.rangeClosed(1, GateBugs.SEEDS)
                        .mapToObj(seed -> ClusterRun.run(seed, members, 0).violation())
                        .anyMatch(violation -> violation != null && violation.contains(planted.violation())))
                .as("one of the first %d seeds reports '%s'", GateBugs.SEEDS, planted.violation())
                .isTrue();
    }

    @Test
    void nothingIsFoundInCleanCopy() {
        MemberFactory members = BuggyMembers.members(Map.of());
        for (long seed = 1; seed <= CLEAN_SEEDS; seed++) {
            assertThat(ClusterRun.run(seed, members, 0).violation()).isNull();
        }
    }

    private void find(PlantedBug bug, String named) {
        find(bug, Scenario.MIXED, named);
    }

    private static LongPredicate withSnapshotFiles(Scenario scenario) {
        return seed -> Scenario.of(seed) == scenario && Scenario.startsWithSnapshotFiles(seed);
    }

    private void find(PlantedBug bug, Scenario scenario, String... named) {
        find(bug, seed -> Scenario.of(seed) == scenario, named);
    }

    /** @param named texts, one of which the first line of the violation must contain */
    private void find(PlantedBug bug, LongPredicate selected, String... named) {
        MemberFactory members = BuggyMembers.members(compiler.compile(bug));
        long[] seeds = LongStream.iterate(1, seed -> seed + 1)
                .filter(selected)
                .limit(MAX_SEEDS)
                .toArray();
        for (int i = 0; i < seeds.length; i++) {
            long seed = seeds[i];
            SeedResult result = ClusterRun.run(seed, members, 0);
            String violation = result.violation();
            if (violation != null) {
                String first = violation.lines().findFirst().orElse("");
                System.out.println(
                        "planted bug: " + bug + ": found after " + (i + 1) + " seeds, in seed " + seed + ": " + first);
                assertThat(first).containsAnyOf(named);
                return;
            }
        }
        throw new AssertionError(bug + ": not found in " + MAX_SEEDS + " seeds");
    }

    private static boolean hasSimpleTokens(long seed) {
        return Feature.AUTHENTICATION.isOn(seed, new QuoinMembers())
                && !Feature.SIGNED_TOKENS.isOn(seed, new QuoinMembers());
    }
}
