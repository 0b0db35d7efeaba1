package dev.quoin.server.data;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.quoin.api.support.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an empty directory at {@code member/snap/db}, the path of etcd's database. etcd can neither open nor replace
 * it, whichever log directory it is given, and a job that copies the database fails. Unlike a symbolic link to itself,
 * it does not break a copy of the whole data directory. {@code member/snap} must stay an ordinary directory, because
 * OpenShift starts only a member that has one.
 */
final class EtcdDatabasePath {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdDatabasePath.class);
    private static final String NAME = "db";
    private static final String UNUSED = "unused-";
    private static final String LOAD = "; to load a database, run quoinutl snapshot restore";

    private final Path snap;
    private final Path database;

    EtcdDatabasePath(Path dataDir) {
        this.snap = dataDir.resolve(DataDirectory.MEMBER).resolve("snap");
        this.database = snap.resolve(NAME);
    }

    /** Returns true if {@code member/snap} holds anything but the empty directory, or cannot be listed. */
    boolean hasEtcdFiles() {
        String[] names = snap.toFile().list();
        if (names == null) {
            return Files.exists(snap);
        }
        String[] inside = database.toFile().list();
        boolean isBlocked = inside != null && inside.length == 0;
        return Arrays.stream(names).anyMatch(name -> !(isBlocked && name.equals(NAME)));
    }

    /**
     * Durably creates the directory. The caller must hold the data directory's lock, and have placed the guard files.
     */
    void block() {
        try {
            if (!Files.isDirectory(database, NOFOLLOW_LINKS)) {
                clear();
                DurableDirectories.create(database);
            } else if (!FileTrees.children(database).isEmpty()) {
                LOG.atWarn()
                        .addKeyValue("path", database)
                        .log("this member does not use the files in this directory" + LOAD);
            }
        } catch (IOException e) {
            // A failed etcd start as root leaves a directory that the member cannot change. The member still works.
            LOG.atWarn()
                    .addKeyValue("path", database)
                    .addKeyValue("error", DurableDirectories.reason(e))
                    .log("cannot block the path of etcd's database; delete any file there, and do not back it up");
        }
    }

    private void clear() throws IOException {
        boolean isOwnLink = Files.isSymbolicLink(database)
                && Files.readSymbolicLink(database).equals(Path.of(NAME));
        if (isOwnLink || InPlaceImport.readFence(database) != null) {
            Files.delete(database);
        } else if (Files.exists(database, NOFOLLOW_LINKS)) {
            moveAside();
        }
    }

    /** Keeps the file, which is probably the empty database of a failed etcd start, but may be an operator's copy. */
    private void moveAside() throws IOException {
        int number = 1;
        while (Files.exists(snap.resolve(UNUSED + number), NOFOLLOW_LINKS)) {
            number++;
        }
        Fsync.rename(database, snap.resolve(UNUSED + number));
        LOG.atWarn()
                .addKeyValue("from", database)
                .addKeyValue("to", snap.resolve(UNUSED + number))
                .log("renamed an etcd database that this member does not use" + LOAD);
    }
}
