package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.storage.StorageException;
import dev.quoin.core.etcdformat.EtcdDirectory;
import dev.quoin.core.etcdformat.Restored;
import dev.quoin.core.snapshot.ProgressLog;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.data.DurableDirectories;
import dev.quoin.server.data.EtcdSource;
import dev.quoin.server.data.InPlaceImport;
import dev.quoin.server.data.MemberWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@code --import-etcd-data}. Without that flag, no method has an effect. */
final class StartupImport {
    private static final Logger LOG = LoggerFactory.getLogger(StartupImport.class);

    private final boolean enabled;
    private final Path dataDir;
    private final InPlaceImport files;

    StartupImport(NodeOptions options) {
        enabled = options.joining().importsEtcd();
        dataDir = options.identity().dataDir();
        files = new InPlaceImport(dataDir, options.identity().walDir());
    }

    /** Returns true if the member gets its data and its membership from an import. */
    boolean isPending() {
        return enabled && files.isPending();
    }

    /** Runs the checks that are possible while etcd is running. */
    void check() {
        try {
            if (enabled) {
                files.check();
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /**
     * Imports etcd's data, if there is any.
     *
     * @throws ConfigException without a cause, so that automatic repair does not take it for damage to Quoin's files
     */
    void run(MemberWriter writer) {
        if (!enabled) {
            return;
        }
        try {
            List<Path> kept = files.run((wal, newData, newLog) -> convert(writer, wal, newData, newLog));
            if (!kept.isEmpty()) {
                LOG.atWarn()
                        .addKeyValue("snap-files", kept.getFirst())
                        .addKeyValue("wal-files", kept.getLast())
                        .log("imported etcd's data; etcd's files are kept unencrypted, so delete them when you no"
                                + " longer need them");
            }
        } catch (IOException
                | UncheckedIOException
                | StorageException
                | ClusterException
                | IllegalArgumentException
                | UnsupportedOperationException e) {
            throw failure(e);
        }
    }

    private void convert(MemberWriter writer, Path wal, Path newData, Path newLog) throws IOException {
        try (EtcdDirectory etcd = EtcdSource.open(dataDir, wal, "use quoinutl import --discard-v2-keys")) {
            LOG.atInfo()
                    .addKeyValue("data-dir", dataDir)
                    .addKeyValue("bytes", etcd.database().size())
                    .addKeyValue("applied-index", etcd.index())
                    .addKeyValue("last-index", etcd.lastIndex())
                    .log("importing etcd's data");
            if (etcd.torn() != null) {
                LOG.warn(etcd.torn());
            }
            ProgressLog progress = new ProgressLog(System::nanoTime, "loading etcd's keys");
            long size = etcd.database().size();
            writer.write(
                    newData,
                    newLog,
                    etcd.identity(),
                    store -> Restored.takeOver(etcd, store, bytes -> progress.show(bytes, size)));
        }
    }

    private ConfigException failure(Exception e) {
        Throwable cause = e instanceof UncheckedIOException ? e.getCause() : e;
        String reason = cause instanceof FileSystemException file
                ? file.getFile() + ": " + DurableDirectories.reason(file)
                : e.getMessage();
        return new ConfigException("cannot import etcd's data in " + dataDir + ": " + reason);
    }
}
