package dev.quoin.core.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.FileTransfer;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.core.tuning.Tuning;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether snapshots travel as files or as rows. A sender pins its files when it opens a snapshot, and offers
 * their format to the receiver. Unless the receiver accepts, it gets rows, which every member can read.
 */
public final class FileTransfers {
    /** The peer RPC that offers files. Its request is their format, and the receiver accepts by returning it. */
    public static final String OFFER = "offer-files";

    private static final Logger LOG = LoggerFactory.getLogger(FileTransfers.class);

    /** Pinning delays writes, so a follower that keeps refusing snapshots must not cause it at every attempt. */
    private static final long PIN_INTERVAL_NANOS = 10_000_000_000L;

    private static final int PIN_BURST = 6;
    private static final int MAX_ATTEMPTS = 3;

    private final StorageBackend backend;
    private final Clock clock;
    private final Agent cleanup;
    private final int minStoreBytes;

    /** The file transfers to this member since it last installed a snapshot. */
    private final AtomicInteger attempts = new AtomicInteger();

    /** The time until which earlier pins count against the limit. Owned by the apply thread. */
    private long pinnedUntil;

    FileTransfers(Host host, StorageBackend backend, Agent cleanup) {
        this.backend = backend;
        this.clock = host.clock();
        this.cleanup = cleanup;
        this.minStoreBytes = Tuning.of(host.knobs()).filesAboveBytes();
        this.pinnedUntil = clock.nanoTime();
    }

    /** Adds the version of the {@link FileStream} to a backend's format. */
    static String format(FileTransfer transfer) {
        return "1 " + transfer.format();
    }

    /** Returns a snapshot that can also be sent as files, if possible. Called by the apply thread between batches. */
    public SnapshotSource withFiles(OutgoingSnapshot rows, long storeBytes) {
        Optional<FileTransfer> transfer = backend.fileTransfer();
        long now = clock.nanoTime();
        long backlog = Math.max(0, pinnedUntil - now);
        if (transfer.isEmpty()
                || minStoreBytes == 0
                || storeBytes < minStoreBytes
                || backlog >= PIN_BURST * PIN_INTERVAL_NANOS) {
            return rows;
        }
        pinnedUntil = now + backlog + PIN_INTERVAL_NANOS;
        try {
            return new FileSnapshot(rows, transfer.get().beginExport(), format(transfer.get()), this::release);
        } catch (StorageException e) {
            LOG.atWarn()
                    .addKeyValue("error", e.getMessage())
                    .log("cannot pin the store's files; the snapshot will have rows");
            return rows;
        }
    }

    /** Releases files in the background, because the caller may be the raft thread. */
    private void release(FileTransfer.Export export) {
        Runnable task = () -> {
            try {
                export.close();
            } catch (StorageException e) {
                LOG.atWarn()
                        .addKeyValue("error", e.getMessage())
                        .log("cannot release pinned files; the next start removes them");
            }
        };
        if (!cleanup.offer(task)) {
            task.run();
        }
    }

    /** Responds to an {@link #OFFER}. Thread-safe. */
    public void respond(byte[] offer, Completion<byte[]> response) {
        boolean wanted = minStoreBytes != 0
                && attempts.get() < MAX_ATTEMPTS
                && backend.fileTransfer()
                        .filter(own -> format(own).equals(new String(offer, UTF_8)))
                        .isPresent();
        response.done(wanted ? offer : new byte[0]);
    }

    /** Counts an attempt. The sender may be unable to read a file, so files are not tried forever. */
    void receiving() {
        attempts.incrementAndGet();
    }

    /** Asks for rows next time. The same files would be refused again, but their live rows may be intact. */
    void refused() {
        attempts.set(MAX_ATTEMPTS);
    }

    void installed() {
        attempts.set(0);
    }
}
