package dev.quoin.consensus.raft.runtime.log;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.StorageAppend;
import dev.quoin.consensus.raft.wal.LogStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the log with group commit: appends all queued requests, syncs once, then delivers the responses. Owned by the
 * log thread.
 */
public final class LogWriter {
    private final LogStore log;
    private final long ownId;
    private final Consumer<PeerMessage> peers;
    private final Reports reports;
    private final List<PeerMessage> forPeers = new ArrayList<>();
    private List<Message> forRaft = new ArrayList<>();
    private final Clock clock;
    private final Meters.Histogram syncs;
    private final Meters.Histogram commits;
    private final Meters.Histogram writes;
    private volatile long writtenBytes;
    private volatile long durableBytes;
    private final AtomicLong steps = new AtomicLong();
    private boolean mustSync;
    private int taken;

    /** Receives durability reports on the log thread. */
    public interface Reports {
        /** Reports the number of completed requests, with the responses for the raft thread. */
        void written(int requests, List<Message> responses);
    }

    /**
     * Creates a writer.
     *
     * @param peers receives responses for other members after the state they depend on is durable
     * @param reports receives the responses for the raft thread after every batch, even if there are none
     */
    public LogWriter(Host host, LogStore log, long ownId, Consumer<PeerMessage> peers, Reports reports) {
        this.clock = host.clock();
        this.syncs = host.meters()
                .histogram(
                        "etcd_disk_wal_fsync_duration_seconds",
                        "The latency distributions of fsync called by WAL.",
                        Meters.exponential(0.001, 2, 14));
        // The core adds the store's commits to the same histogram, because a commit in etcd does both jobs.
        this.commits = host.meters()
                .histogram(
                        "etcd_disk_backend_commit_duration_seconds",
                        "The latency distributions of commit called by backend.",
                        Meters.exponential(0.001, 2, 14));
        this.writes = host.meters()
                .histogram(
                        "etcd_disk_wal_write_duration_seconds",
                        "The latency distributions of write called by WAL.",
                        Meters.exponential(0.001, 2, 14));
        host.meters()
                .gauge("etcd_disk_wal_write_bytes_total", "Total number of bytes written in WAL.", () -> writtenBytes);
        this.log = log;
        this.ownId = ownId;
        this.peers = peers;
        this.reports = reports;
    }

    /**
     * Adds a request to the current batch.
     *
     * @param state the hard state to persist, or null if unchanged
     */
    public void take(StorageAppend work, @Nullable HardState state) {
        taken++;
        mustSync |= work.mustSync();
        if (work.snapshot() != null) {
            log.install(work.snapshot());
        }
        append(work.entries(), state);
        steps.incrementAndGet();
        for (Message response : work.responses()) {
            if (response instanceof PeerMessage forPeer && response.to() != ownId) {
                forPeers.add(forPeer);
            } else {
                forRaft.add(response);
            }
        }
    }

    // Only the log thread writes the volatile counter.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void append(List<Entry> entries, @Nullable HardState state) {
        if (entries.isEmpty()) {
            log.append(entries, state);
            return;
        }
        long begun = clock.nanoTime();
        log.append(entries, state);
        writes.observeNanos(clock.nanoTime() - begun);
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += entries.get(i).data().length;
        }
        writtenBytes += bytes;
    }

    /** Flushes the batch and delivers its responses. Called when the inbox is empty. */
    public void endBatch() {
        if (taken == 0) {
            return;
        }
        flush();
        durableBytes = writtenBytes;
        steps.incrementAndGet();
        int requests = taken;
        taken = 0;
        mustSync = false;
        forPeers.forEach(peers);
        forPeers.clear();
        List<Message> report = forRaft;
        forRaft = new ArrayList<>();
        reports.written(requests, report);
    }

    /** Returns a counter that rises with each append and each sync. Thread-safe. */
    long progress() {
        return steps.get();
    }

    /** Returns the payload size of all entries made durable since the start. Thread-safe. */
    long durableBytes() {
        return durableBytes;
    }

    private void flush() {
        if (!mustSync) {
            log.flush(false);
            return;
        }
        long begun = clock.nanoTime();
        log.flush(true);
        long nanos = clock.nanoTime() - begun;
        syncs.observeNanos(nanos);
        commits.observeNanos(nanos);
    }

    /**
     * Writes a deferred commit index.
     *
     * @param state the hard state with that index, or null
     */
    public void flushCommit(@Nullable HardState state) {
        if (state != null) {
            log.append(List.of(), state);
        }
        if (taken == 0) {
            log.flushCommit();
        }
    }

    public void compact(long upTo, ConfState members) {
        log.compact(upTo, members);
    }
}
