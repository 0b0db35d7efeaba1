package dev.quoin.core.snapshot;

import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSink;
import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Installs an incoming snapshot. Fills a new backend next to the current one, and swaps the two only after the snapshot
 * is complete and its checksum is verified. A crash before the swap leaves the old state intact. The snapshot's first
 * byte shows whether it has rows, files or an etcd database. Used by one thread at a time.
 */
public final class IncomingSnapshot implements SnapshotSink {
    private static final Logger LOG = LoggerFactory.getLogger(IncomingSnapshot.class);

    private final SnapshotMeta meta;
    private final ReplaceableBackend present;
    private final BackendHome.Staged staged;
    private final Consumer<Runnable> install;
    private final Runnable over;
    private @Nullable StateReceiver state;
    private final ProgressLog progress;
    private long receivedBytes;
    private boolean prepared;
    private boolean ended;

    /**
     * Stages an empty backend.
     *
     * @param install receives the task that swaps the backends, and runs it while no other thread writes
     * @param over runs when the snapshot is installed or aborted
     */
    public IncomingSnapshot(SnapshotMeta meta, ReplaceableBackend present, Consumer<Runnable> install, Runnable over) {
        this.over = over;
        this.meta = meta;
        this.present = present;
        this.staged = present.home().stage();
        this.install = install;
        this.progress = new ProgressLog(present.host().clock()::nanoTime, "receiving a snapshot");
    }

    @Override
    public void write(ByteBuffer part) throws IOException {
        if (!part.hasRemaining()) {
            return;
        }
        try {
            StateReceiver arriving = state == null ? begin(part.get(part.position())) : state;
            state = arriving;
            receivedBytes += part.remaining();
            arriving.take(part);
            progress.show(receivedBytes, arriving.totalBytes());
        } catch (IOException | StorageException e) {
            throw refusal(e);
        }
    }

    private IOException refusal(Exception cause) {
        if (state instanceof FileReceiver) {
            present.transfers().refused();
        }
        return cause instanceof IOException io ? io : new IOException(cause.getMessage(), cause);
    }

    private StateReceiver begin(byte first) throws IOException {
        if (first == FileStream.MARK) {
            present.transfers().receiving();
            LOG.atInfo().addKeyValue("index", meta.index()).log("receiving the files of another member's store");
            return new FileReceiver(meta.index(), staged);
        }
        return first == EtcdDatabaseReceiver.FIRST_BYTE
                ? new EtcdDatabaseReceiver(meta, staged.backend(), present.host(), staged.scratch())
                : new SnapshotRowReceiver(meta, staged.backend());
    }

    @Override
    public void prepare() throws IOException {
        StateReceiver arrived = state;
        if (arrived == null) {
            throw new IOException("the snapshot is truncated at byte 0");
        }
        try {
            arrived.end();
        } catch (IOException | StorageException e) {
            throw refusal(e);
        }
        prepared = true;
    }

    @Override
    public void commit() throws IOException {
        if (!prepared) {
            prepare();
        }
        try {
            ended = true;
            install.accept(() -> present.replace(staged));
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
        present.transfers().installed();
        if (state instanceof FileReceiver) {
            RareBranch.FILES_INSTALLED.reached();
            LOG.atInfo().addKeyValue("index", meta.index()).log("installed the received files");
        }
        over.run();
    }

    @Override
    public void abort() {
        over.run();
        if (ended) {
            return;
        }
        ended = true;
        if (state instanceof FileReceiver) {
            RareBranch.RAFT_FILES_DISCARDED.reached();
        }
        if (state != null) {
            state.abort();
        }
        ObsoleteBackends.close(staged.backend());
        staged.discard();
    }
}
