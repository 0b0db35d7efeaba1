package dev.quoin.tests.simulation.planted;

import java.util.List;

/** Bugs that the checks of promises and quiet periods must find within the first seeds of the gate. */
final class GateBugs {

    /** Half of the gate's seeds, so that a catch keeps a margin when the schedules change. */
    static final int SEEDS = 100;

    private GateBugs() {}

    /** @param violation a part of the message of the check that must find the bug */
    record Case(PlantedBug bug, boolean usesSharedLog, String violation) {

        @Override
        public String toString() {
            return bug.toString();
        }
    }

    static List<Case> all() {
        return List.of(
                raft(
                        PlantedBug.of("a stalled follower acknowledges entries that the leader does not have")
                                .inConsensus(
                                        "runtime/RaftDriver",
                                        "Math.min(node.stableIndex(), node.committed())",
                                        "node.stableIndex()"),
                        "acknowledges index"),
                raft(
                        PlantedBug.of("a vote in a known term is not synced")
                                .inConsensus("algorithm/ReadyAssembly", " || raft.vote != deliveredHard.vote();", ";"),
                        "votes for"),
                raft(
                        PlantedBug.of("a read accepts the response to an earlier round")
                                .inConsensus("runtime/ReadBarriers", " && isOfCurrentRound(response.requestId())", ""),
                        "allows a linearizable read"),
                raft(
                        PlantedBug.of("a snapshot does not wake the watches")
                                .inNode("AppliedEvents", "storage.watches.storeReplaced();", ""),
                        "is silent in a quiet period"),
                raft(
                        PlantedBug.of("a snapshot leaves the old alarms in effect")
                                .inCore("apply/Operations", "alarmGate.reload(view);", ""),
                        "has a different"),
                raft(
                        PlantedBug.of("a snapshot leaves the old quotas in effect")
                                .inNode(
                                        "AppliedEvents",
                                        "storage.quotas.load();",
                                        "if (proposer == null) { storage.quotas.load(); }"),
                        "differ in memory"),
                raft(
                        PlantedBug.of("the log is trimmed up to entries that the store has not synced")
                                .inCore(
                                        "maintenance/LogTrimmer",
                                        "long durable = backend.sync();",
                                        "long durable = backend.appliedIndex();"),
                        "lets its log discard entries"),
                raft(
                        PlantedBug.of("a received store is not synced")
                                .inCore(
                                        "snapshot/BulkRowWriter",
                                        "endBatch(appliedIndex);\n        fresh.sync();",
                                        "endBatch(appliedIndex);"),
                        "has installed a snapshot"),
                raft(
                        PlantedBug.of("the name of a received snapshot is not synced")
                                .inConsensus("runtime/snapshot/SnapshotSpool", "disk.syncDirectory(directory);", ""),
                        "installs a snapshot at index"),
                raft(
                        PlantedBug.of("the content of a snapshot file is not synced")
                                .inConsensus("runtime/snapshot/SnapshotSpool", "open.sync();", ""),
                        "installs a snapshot at index"),
                raft(
                        PlantedBug.of("a leader's own entries count before they are synced")
                                .inConsensus(
                                        "runtime/log/LogWriter",
                                        "if (!mustSync) {",
                                        "if (!mustSync || forPeers.isEmpty() && log.lastIndex() > 20) {"),
                        "which a power loss and an election can still undo"),
                raft(
                        PlantedBug.of("an entry is applied ahead of the log without an announcement")
                                .inConsensus("runtime/RaftWork", "last > durableIndex && state != null", "false"),
                        "applies index"),
                raft(
                        PlantedBug.of("an announcement overstates the durable log")
                                .inConsensus(
                                        "runtime/RaftWork",
                                        "state.announce(durableIndex, last)",
                                        "state.announce(last, last)"),
                        "tells its store"),
                raft(
                        PlantedBug.of("the engine discards more entries than it may")
                                .inConsensus("runtime/RaftMember", "long cut = upTo - (", "long cut = upTo + 30 - ("),
                        "has discarded its log"),
                raft(
                        PlantedBug.of("a vote ignores the candidate's log")
                                .inConsensus(
                                        "algorithm/Elections",
                                        "raft.log.isUpToDate(request.lastIndex(), request.lastTerm())",
                                        "true"),
                        "votes for a log"),
                raft(
                        PlantedBug.of("segments are retired before the log's new start is synced")
                                .inConsensus("wal/LogStore", "if (unneeded > 0) {", "if (false) {"),
                        "needs the entries after"),
                raft(
                        PlantedBug.of("a start does not sync the entries that it recovers")
                                .inConsensus("wal/Recovery", "file.sync();", ""),
                        "starts with the last index"),
                raft(
                        PlantedBug.of("a start discards the entries that are not applied")
                                .inConsensus(
                                        "runtime/RaftMember",
                                        "LoggedChanges.inferCommit(log);",
                                        "if (applied >= log.firstIndex()) { SnapshotStage.restartLog(log, new Snapshot(applied,"
                                                + " log.term(applied), log.confState(), Entry.NO_DATA)); }"),
                        "has lost the synced entry"),
                raft(
                        PlantedBug.of("a snapshot is installed with a wrong term")
                                .inConsensus(
                                        "runtime/snapshot/SnapshotStage",
                                        "snapshot.index(), snapshot.term(),",
                                        "snapshot.index(), snapshot.term() + 1,"),
                        "instead of term"),
                raft(
                        PlantedBug.of("a restart forgets the vote")
                                .inConsensus("wal/Replay", "scanner.bodyLong(Long.BYTES), scanner", "0, scanner"),
                        "forgets its vote"),
                raft(
                        PlantedBug.of("a migrated member never learns the IDs that were published before its import")
                                .inCore("maintenance/PeriodicMaintenance", "whenReady(this::shareIds);", ""),
                        "differ in their metadata"),
                sharedLog(
                        PlantedBug.of("a checkpoint covers entries that the store has not synced")
                                .inSharedLog("runtime/Durability", "durable >= progress.applied();", "true;"),
                        "and skip index"),
                sharedLog(
                        PlantedBug.of("a member reports a position beyond its checkpoint")
                                .inSharedLog(
                                        "runtime/Durability",
                                        "Math.min(position, checkpoint.now().position())",
                                        "progress.position()"),
                        "as durable"),
                sharedLog(
                        PlantedBug.of("the log is trimmed for the fastest member")
                                .inSharedLog("runtime/Trimmer", "(positions.size() - 1) / 2", "positions.size() - 1"),
                        "which no majority has synced"));
    }

    private static Case raft(PlantedBug bug, String violation) {
        return new Case(bug, false, violation);
    }

    private static Case sharedLog(PlantedBug bug, String violation) {
        return new Case(bug, true, violation);
    }
}
