package dev.quoin.core.etcdformat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Shared locks on etcd's WAL files. An etcd member holds an exclusive {@code fcntl} lock on at least its newest WAL
 * file. These locks therefore cannot be acquired while etcd runs, and etcd cannot start while they are held. Unlike
 * {@link FileLocks}, this class also works if etcd runs in another container.
 *
 * <p>The kernel releases a lock when this process closes any descriptor of the file. The holder must therefore not read
 * the files.
 */
public final class WalLocks implements Closeable {
    private final List<FileChannel> channels = new ArrayList<>();

    private WalLocks() {}

    /**
     * Locks all WAL files in a directory.
     *
     * @throws IOException naming the file, if another process has locked one
     */
    public static WalLocks acquire(Path wal) throws IOException {
        WalLocks locks = new WalLocks();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(wal, "*.wal")) {
            for (Path file : files) {
                FileChannel channel = FileChannel.open(file);
                locks.channels.add(channel);
                if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                    throw new IOException(file + ": is in use by another process, expected a stopped etcd");
                }
            }
            return locks;
        } catch (IOException | RuntimeException e) {
            locks.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        for (FileChannel channel : channels) {
            channel.close();
        }
    }
}
