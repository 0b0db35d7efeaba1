package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigRange;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.config.MemoryPart;
import dev.quoin.api.config.MemoryShare;
import dev.quoin.api.support.HeapSize;
import dev.quoin.consensus.raft.wal.LogOptions;
import java.util.List;

/**
 * The settings of the Raft engine.
 *
 * @param heartbeatMillis the heartbeat interval, which is also the tick duration
 * @param electionMillis the election timeout; randomized up to twice this value
 * @param advancesFirstElection whether the first election timeout after startup is shortened
 * @param snapshotCount the number of entries that triggers a compaction, not counting the entries retained for
 *     followers
 * @param catchUpEntries the number of entries that compaction retains for slow followers
 * @param logBytes the log size above which fewer entries are retained for followers
 * @param maxApplyGap the limit on the number of committed but unapplied entries; above this limit, proposals are
 *     refused
 * @param maxProposals the capacity of the raft thread's proposal queue
 * @param maxUncommittedBytes the limit on the total size of the leader's unapplied proposals; further proposals wait
 * @param writeWindowBytes the limit on in-flight writes, or 0 for no limit. The limit applies only while clients are
 *     reading
 * @param compressesLog whether the log is compressed
 * @param log the size settings of the log
 */
record RaftOptions(
        long heartbeatMillis,
        long electionMillis,
        boolean advancesFirstElection,
        long snapshotCount,
        long catchUpEntries,
        long logBytes,
        long maxApplyGap,
        int maxProposals,
        long maxUncommittedBytes,
        int writeWindowBytes,
        boolean compressesLog,
        LogOptions log) {
    private static final long MAX_ELECTION_MILLIS = 50_000;
    private static final long MIN_HEARTBEATS_PER_ELECTION = 5;
    private static final long MIN_WINDOW_BYTES = 2 << 20;
    private static final long MAX_WINDOW_BYTES = 16 << 20;

    static ConfigSpec spec() {
        return ConfigSpec.builder()
                .key(
                        "heartbeat-interval",
                        ConfigType.INTEGER,
                        "100",
                        "Milliseconds between heartbeats of a leader.",
                        ConfigRange.atLeast("1"))
                .key(
                        "election-timeout",
                        ConfigType.INTEGER,
                        "1000",
                        "Milliseconds without a leader before a member campaigns.",
                        ConfigRange.atLeast("1"))
                .key(
                        "initial-election-tick-advance",
                        ConfigType.FLAG,
                        "true",
                        "Campaign soon after a start instead of after a whole election timeout.")
                .key(
                        "snapshot-count",
                        ConfigType.INTEGER,
                        "10000",
                        "Number of log entries, beyond those kept for slow followers, that triggers a truncation.",
                        ConfigRange.atLeast("1"))
                .key(
                        "snapshot-catchup-entries",
                        ConfigType.INTEGER,
                        "5000",
                        "Entries kept for slow followers when the log is truncated.",
                        ConfigRange.atLeast("0"))
                .key(
                        "log-bytes",
                        ConfigType.BYTES,
                        "1GiB",
                        "Size of the log above which fewer entries are kept for slow followers.",
                        ConfigRange.atLeast("64KiB"))
                .key(
                        "max-apply-gap",
                        ConfigType.INTEGER,
                        // About 5 s of writes at full load. A member that applies slowly has a lower limit.
                        "100000",
                        "Apply backlog, in entries, above which requests are refused. While entries wait for more than"
                                + " 3 s, the limit is at most 25000.",
                        ConfigRange.atLeast("1"))
                .key(
                        "max-proposals",
                        ConfigType.INTEGER,
                        "8192",
                        "Maximum number of requests queued for the Raft log.",
                        ConfigRange.between("1", "1048576"))
                .size(
                        "max-uncommitted-bytes",
                        MemoryShare.atMostDefault(MemoryPart.HEAP, 4),
                        "64MiB",
                        "Bytes of requests that a leader appends before they are applied. Further requests wait.",
                        ConfigRange.atLeast("1MiB"))
                .key(
                        "write-window-bytes",
                        ConfigType.BYTES,
                        // This is enough to keep disks and members busy. With a larger window, writes would only queue
                        // somewhere else.
                        "160KiB",
                        "Bytes of writes that a leader has in flight while clients read; 0 for no limit.",
                        ConfigRange.between("0", "1GiB"))
                .key(
                        "segment-bytes",
                        ConfigType.BYTES,
                        "64MiB",
                        "Size at which a segment of the log is closed.",
                        ConfigRange.between("64KiB", "1GiB"))
                .choice("log-compression", "zstd", List.of("zstd", "none"), "Compression of an unencrypted log.")
                .key(
                        "max-wals",
                        ConfigType.INTEGER,
                        "5",
                        "Number of log segments to keep, obsolete ones included; 0 keeps all.",
                        ConfigRange.between("0", "1000000000"))
                .size(
                        "cache-bytes",
                        MemoryShare.atMostDefault(MemoryPart.HEAP, 64),
                        "4MiB",
                        "Size of the in-memory cache of recent log entries.",
                        ConfigRange.between("0", "1GiB"))
                .advanced(
                        "log-bytes",
                        "max-apply-gap",
                        "max-proposals",
                        "max-uncommitted-bytes",
                        "segment-bytes",
                        "cache-bytes")
                .build();
    }

    /**
     * Reads the options from configuration values.
     *
     * @throws ConfigException for the first pair of inconsistent values
     */
    static RaftOptions of(ConfigValues values) {
        long heartbeat = values.number("heartbeat-interval");
        long election = values.number("election-timeout");
        checkTimes(heartbeat, election);
        return new RaftOptions(
                heartbeat,
                election,
                values.flag("initial-election-tick-advance"),
                values.number("snapshot-count"),
                values.number("snapshot-catchup-entries"),
                values.number("log-bytes"),
                values.number("max-apply-gap"),
                (int) values.number("max-proposals"),
                values.number("max-uncommitted-bytes"),
                (int) values.number("write-window-bytes"),
                values.text("log-compression").equals("zstd"),
                new LogOptions(
                        values.number("segment-bytes"),
                        LogOptions.DEFAULT.growthBytes(),
                        values.number("cache-bytes"),
                        keptFiles((int) values.number("max-wals"))));
    }

    private static int keptFiles(int maxWals) {
        return maxWals == 0 ? Integer.MAX_VALUE : maxWals;
    }

    /**
     * Returns the limit on the entries that are in flight to one follower, and on those that are being applied. That is
     * at most 1/15 of the usable heap, which the heap's budget reserves for each peer.
     */
    long windowBytes() {
        return Math.clamp(
                Math.min(maxUncommittedBytes / 4, HeapSize.usable() / 15), MIN_WINDOW_BYTES, MAX_WINDOW_BYTES);
    }

    int electionTicks() {
        return (int) (electionMillis / heartbeatMillis);
    }

    /**
     * Returns the number of ticks by which the first election timeout is shortened. Two ticks of the timeout remain, so
     * that the member has time to hear from an existing leader.
     */
    int advancedTicks() {
        return advancesFirstElection ? Math.max(0, electionTicks() - 2) : 0;
    }

    private static void checkTimes(long heartbeat, long election) {
        if (election / MIN_HEARTBEATS_PER_ELECTION < heartbeat) {
            throw new ConfigException("--election-timeout[" + election
                    + "ms] should be at least as 5 times as --heartbeat-interval[" + heartbeat + "ms]");
        }
        if (election > MAX_ELECTION_MILLIS) {
            throw new ConfigException("--election-timeout[" + election + "ms] is too long, and should be set less than "
                    + MAX_ELECTION_MILLIS + "ms");
        }
    }
}
