package dev.quoin.backend.support;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A file lock that is exclusive both within this process and across processes. The operating system releases the lock
 * when the process exits, so a crash leaves no stale lock. The lock file is not deleted.
 */
public final class DirectoryLock implements AutoCloseable {
    private static final String NAME = "LOCK";

    /**
     * The files that this process has locked. A file in this set must not be opened again, because closing the second
     * channel would release all locks that the process holds on the file.
     */
    private static final Set<Object> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final Object key;
    private final FileChannel channel;

    private DirectoryLock(Path file, Object key, FileChannel channel) {
        this.file = file;
        this.key = key;
        this.channel = channel;
    }

    /**
     * Locks a store's directory through its LOCK file.
     *
     * @throws StorageException of kind LOCKED if the lock is already held, or of kind IO if the file cannot be opened
     */
    public static DirectoryLock acquire(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            DirectoryLock lock = tryAcquire(file);
            if (lock == null) {
                throw new StorageException(Kind.LOCKED, file + ": another process holds the store");
            }
            return lock;
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    /**
     * Locks a file, creating it if necessary.
     *
     * @return the lock, or null if it is already held
     */
    public static @Nullable DirectoryLock tryAcquire(Path file) throws IOException {
        Object key = keyOf(file);
        if (!HELD.add(key)) {
            return null;
        }
        DirectoryLock lock = null;
        try {
            lock = tryAcquire(file, key);
            return lock;
        } finally {
            if (lock == null) {
                HELD.remove(key);
            }
        }
    }

    private static @Nullable DirectoryLock tryAcquire(Path file, Object key) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        try {
            if (isLocked(channel)) {
                return new DirectoryLock(file, key, channel);
            }
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        channel.close();
        return null;
    }

    /**
     * Returns a key that identifies the file, whichever path refers to it. If the file already exists, this method does
     * not open it.
     */
    private static Object keyOf(Path file) throws IOException {
        try {
            Files.createFile(file);
        } catch (FileAlreadyExistsException e) {
            // Expected on every start except the first.
        }
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key == null ? file.toRealPath() : key;
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    @Override
    public void close() {
        if (!channel.isOpen()) {
            return;
        }
        try {
            channel.close();
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        } finally {
            HELD.remove(key);
        }
    }
}
