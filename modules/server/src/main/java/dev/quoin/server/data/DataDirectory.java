package dev.quoin.server.data;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.support.Fsync;
import dev.quoin.backend.support.DirectoryLock;
import dev.quoin.node.start.Damage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's data directory, locked by this process until it is closed. See docs/internals/formats/server.md. Not
 * thread-safe.
 */
public final class DataDirectory implements AutoCloseable {
    static final String MEMBER = "member";
    static final String IDENTITY = "identity";
    static final String LOG = "wal";
    static final String STORE = "store";
    static final String IDENTITY_DRAFT = "identity.new";
    static final String LOCK = "lock";
    static final String JOINS_RESTORE = "joins-restore";
    static final String LAST_COMMAND = "last-command";
    static final String FLOORS = "floors";

    private final Path path;
    private final Path member;
    private final DirectoryLock lock;

    /** In a tool, gives new files to the directory's owner if a signal ends the process. Otherwise null. */
    private @Nullable Thread ownerHook;

    private DataDirectory(Path path, DirectoryLock lock) {
        this.path = path;
        this.member = path.resolve(MEMBER);
        this.lock = lock;
    }

    /**
     * Opens or creates a data directory and locks it.
     *
     * @throws ConfigException if the directory is unusable, belongs to another program, or is locked by another
     *     process; the message names the directory
     */
    public static DataDirectory open(Path path) {
        ForeignFiles.check(path);
        try {
            DurableDirectories.create(path);
            DurableDirectories.create(path.resolve(MEMBER));
            if (Files.exists(path.resolve(MEMBER).resolve(IDENTITY))) {
                // The marker would stop a later repair, which leaves the directory without an identity.
                UnfinishedMember.removeMarker(path);
            }
            return new DataDirectory(path, lock(path));
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    /** Like {@link #open}, for a tool that may run as root. Closing gives new files to the directory's owner. */
    public static DataDirectory openForTool(Path path) {
        DataDirectory directory = open(path);
        directory.ownerHook = new Thread(directory::restoreOwner);
        Runtime.getRuntime().addShutdownHook(directory.ownerHook);
        return directory;
    }

    private static DirectoryLock lock(Path path) throws IOException {
        DirectoryLock lock = DirectoryLock.tryAcquire(path.resolve(MEMBER).resolve(LOCK));
        if (lock == null) {
            throw new ConfigException("data directory " + path + " is in use by another process");
        }
        return lock;
    }

    /**
     * Reads the identity of a data directory, which another process may be using.
     *
     * @throws ConfigException if the directory does not exist or is not Quoin's
     */
    public static MemberFile identityAt(Path path) {
        if (!Files.exists(path)) {
            throw new ConfigException("there is no data directory " + path);
        }
        return identity(path)
                .orElseThrow(() -> new ConfigException(
                        path + " is not a Quoin data directory: it has no " + Path.of(MEMBER, IDENTITY)));
    }

    /**
     * Runs the startup checks on a data directory, which need not exist, and returns its identity. Writes nothing.
     *
     * @throws ConfigException if the directory belongs to another program
     */
    public static Optional<MemberFile> check(Path path) {
        ForeignFiles.check(path);
        return identity(path);
    }

    /**
     * Checks a directory without an identity, before its member founds a cluster. A joining member needs no such check,
     * because it gets the data from its peers.
     *
     * @throws ConfigException if the directory is above or below the data directory of a member
     */
    public static void requireNoMisplacedMember(Path path) {
        MisplacedMembers.refuse(path);
    }

    /**
     * Returns true if the member has an identity and a log, so that the initial cluster no longer matters.
     *
     * @param log the directory of the consensus log
     */
    public static boolean isInUse(Path path, Path log) {
        if (!Files.exists(path.resolve(MEMBER).resolve(IDENTITY)) || !Files.isDirectory(log)) {
            return false;
        }
        try (Stream<Path> files = Files.list(log)) {
            return files.anyMatch(DataDirectory::isLogFile);
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    /**
     * Checks that {@code --wal-dir} does not hide a log that is in the default directory.
     *
     * @throws ConfigException naming both directories, if it does
     */
    public static void requireLogAt(Path path, Path walDir) {
        Path usual = logAt(path);
        if (!isInUse(path, usual)) {
            return;
        }
        try {
            if (Files.isDirectory(walDir)) {
                try (Stream<Path> files = Files.list(walDir)) {
                    if (files.anyMatch(DataDirectory::isLogFile)) {
                        return;
                    }
                }
            }
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess("--wal-dir", walDir, e);
        }
        throw new ConfigException("--wal-dir " + walDir + " has no log, because this member's log is in " + usual
                + ": move the files from there to " + walDir + ", or start without --wal-dir");
    }

    private static boolean isLogFile(Path file) {
        return !EtcdGuardFile.is(file) && !ForeignFiles.mayPrecedeMember(file);
    }

    /** Returns the default directory of the consensus log. */
    public static Path logAt(Path path) {
        return path.resolve(MEMBER).resolve(LOG);
    }

    /** Returns the member's identity, or empty if the directory is new. */
    public Optional<MemberFile> identity() {
        return identity(path);
    }

    private static Optional<MemberFile> identity(Path path) {
        Path file = path.resolve(MEMBER).resolve(IDENTITY);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            if (Files.size(file) > MemberFile.MAX_BYTES) {
                throw Damage.asConfigError(file + " is damaged (it is too long)");
            }
            return Optional.of(MemberFile.decode(file, Files.readAllBytes(file)));
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    /** Durably writes the identity file, which marks the directory as initialized. */
    public void record(MemberFile identity) {
        Path draft = member.resolve(IDENTITY_DRAFT);
        try {
            try (FileChannel file = FileChannel.open(
                    draft, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
                ByteBuffer content = ByteBuffer.wrap(identity.encode());
                while (content.hasRemaining()) {
                    file.write(content);
                }
                file.force(true);
            }
            // A start that failed, the operator or automatic TLS may have created the directories without a sync.
            Fsync.ancestors(member);
            Files.move(draft, member.resolve(IDENTITY), StandardCopyOption.ATOMIC_MOVE);
            Fsync.directory(member);
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    /** Durably records whether a new member joins a restored cluster. Must precede {@link #record}. */
    public void recordJoinsRestore(boolean joins) {
        Path marker = member.resolve(JOINS_RESTORE);
        if (joins == joinsRestore()) {
            return;
        }
        try {
            if (joins) {
                Files.createFile(marker);
            } else {
                Files.delete(marker);
            }
            Fsync.directory(member);
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    /**
     * Deletes the record that the member joins a restored cluster. Does not sync: if a crash undoes the deletion, the
     * next start repeats it.
     */
    public void forgetJoinsRestore() throws IOException {
        Files.deleteIfExists(member.resolve(JOINS_RESTORE));
    }

    /** Returns true if the member was created without data in order to join a restored cluster. */
    public boolean joinsRestore() {
        return Files.exists(member.resolve(JOINS_RESTORE));
    }

    /** Durably deletes the log floors, and the record that lets a restarted member continue its backup timeline. */
    public void forgetFormerCluster() {
        try {
            boolean hadFloors = Files.deleteIfExists(floors());
            if (Files.deleteIfExists(member.resolve(LAST_COMMAND)) || hadFloors) {
                Fsync.directory(member);
            }
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    /** Returns the subdirectory that holds all of Quoin's files. */
    public Path member() {
        return member;
    }

    /** Returns the file for the log floors of the peers. */
    public Path floors() {
        return member.resolve(FLOORS);
    }

    /** Returns the directory of the storage backend, creating it if necessary. */
    public Path store() {
        return inside(STORE);
    }

    /** Returns the default directory of the consensus log, creating it if necessary. */
    public Path log() {
        return inside(LOG);
    }

    /**
     * Durably keeps etcd from starting on this member's directories. The default log directory is guarded too, because
     * etcd may be started without {@code --wal-dir}.
     */
    public void guardAgainstEtcd(Path log) {
        EtcdGuardFile.place(log);
        EtcdGuardFile.place(log());
        try {
            // A database beside etcd's log may hold data that exists nowhere else, so it stays in place.
            if (!InPlaceImport.hasEtcdSegments(log())) {
                // Until the guard files are durable, only the fence of an import keeps etcd from starting.
                new EtcdDatabasePath(path).block();
            }
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    private Path inside(String name) {
        try {
            return DurableDirectories.create(member.resolve(name));
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    /** Releases the lock. */
    @Override
    public void close() {
        try {
            if (ownerHook != null) {
                removeHook(ownerHook);
                restoreOwner();
            }
        } finally {
            unlock();
        }
    }

    private static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The hook is already running.
            return;
        }
    }

    private void restoreOwner() {
        try {
            FileOwner.restore(member);
        } catch (IOException e) {
            throw new ConfigException(
                    "cannot give the files in " + member + " to its owner: " + DurableDirectories.reason(e));
        }
    }

    private void unlock() {
        try {
            lock.close();
        } catch (StorageException e) {
            // Safe to ignore: the lock is released when the process exits, and nothing was written to the lock file.
            return;
        }
    }
}
