package dev.quoin.core.snapshot;

import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.host.Host;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.etcdformat.EtcdFile;
import dev.quoin.core.etcdformat.EtcdSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Receives a snapshot from etcd: a database file, which can be read only once it is complete. */
final class EtcdDatabaseReceiver implements StateReceiver {
    /**
     * The first byte of an etcd database file. It is 0 because the file starts with the ID of page 0. A Quoin snapshot
     * starts with a letter instead.
     */
    static final byte FIRST_BYTE = 0;

    private final SnapshotMeta meta;
    private final StorageBackend backend;
    private final ScratchFile scratch;
    private final ProgressLog progress;

    EtcdDatabaseReceiver(SnapshotMeta meta, StorageBackend backend, Host host, Path path) throws IOException {
        this.meta = meta;
        this.backend = backend;
        this.scratch = new ScratchFile(host.disk(), path);
        this.progress = new ProgressLog(host.clock()::nanoTime, "loading the snapshot from etcd");
    }

    @Override
    public void take(ByteBuffer part) throws IOException {
        scratch.append(part);
    }

    @Override
    public void end() throws IOException {
        scratch.end();
        // Closes the scratch file, too.
        try (EtcdFile database = EtcdFile.open(scratch.path(), scratch, 0)) {
            EtcdSnapshot.install(database, backend, meta, bytes -> progress.show(bytes, database.size()));
        }
    }

    @Override
    public void abort() {
        try {
            scratch.close();
        } catch (IOException e) {
            // The scratch file is removed at the next start.
        }
    }
}
