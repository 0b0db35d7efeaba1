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

/** Writes the log: all that is waiting at once, one sync, then the answers. Lives on the log thread. */
public final class LogWriter {
    private final LogStore log;
    private final long ownId;
    private final Consumer<PeerMessage> peers;
    private final Reports reports;
    private final List<PeerMessage> forPeers = new ArrayList<>();
    private List<Message> forRaft = new ArrayList<>();
    private final Clock clock;
    private final Meters.Histogram syncs;
    private final Meters.Histogram writes;
    private volatile long writtenBytes;
    private volatile long durableBytes;
    private final AtomicLong steps = new AtomicLong();
    private boolean mustSync;
    private int taken;

    /** Hears of what is durable, on the log thread. */
    public interface Reports {
        /** So many pieces of work are done; with the answers for this member's raft thread. */
        void written(int pieces, List<Message> answers);
    }

    /**
     * For a log.
     *
     * @param peers takes answers for other members, once what they answer is durable
     * @param reports takes those for this member's raft thread, also when there are none
     */
    public LogWriter(Host host, LogStore log, long ownId, Consumer<PeerMessage> peers, Reports reports) {
        this.clock = host.clock();
        this.syncs = host.meters()
                .histogram(
                        "etcd_disk_wal_fsync_duration_seconds",
                        "The latency distributions of fsync called by WAL.",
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

    /** @param state to remember from now on, or null if it did not change */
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

    // Nobody else writes the volatile count.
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

    /** Nothing more is waiting just now. */
    public void endBatch() {
        if (taken == 0) {
            return;
        }
        flush();
        durableBytes = writtenBytes;
        steps.incrementAndGet();
        int pieces = taken;
        taken = 0;
        mustSync = false;
        forPeers.forEach(peers);
        forPeers.clear();
        List<Message> report = forRaft;
        forRaft = new ArrayList<>();
        reports.written(pieces, report);
    }

    /** Returns a counter that rises with each append and each sync. Any thread. */
    long progress() {
        return steps.get();
    }

    /** Returns the payload size of all entries made durable since the start. Any thread. */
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
        syncs.observeNanos(clock.nanoTime() - begun);
    }

    /** @param state with a commit index that was not worth a write of its own, or null */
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

    public void close() {
        log.close();
    }
}
