package com.example.sqlite;

import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import dev.quoin.api.storage.StorageStats;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.DirectoryLock;
import dev.quoin.backend.support.StorageErrors;
import dev.quoin.backend.support.layered.BaseStore;
import dev.quoin.backend.support.layered.BaseView;
import dev.quoin.backend.support.layered.Memtable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The storage engine: one SQLite file in WAL mode, with one writer connection and several readers. */
final class SqliteStore implements BaseStore {
    private static final int PAGES_AT_A_TIME = 1000;

    private final Path directory;
    private final Path file;
    private final Path log;
    private final DirectoryLock lock;
    private final IndexMark mark;
    private final Connection writer;
    private final List<Table> tables;
    private final Moments moments;
    /** The lock that guards all writes to the file. */
    private final Object writing = new Object();

    private volatile long inUse;

    private SqliteStore(StorageBackendContext context, int readers, DirectoryLock lock, IndexMark mark)
            throws SQLException, IOException {
        this.directory = context.directory();
        this.file = directory.resolve("store.sqlite");
        this.log = directory.resolve("store.sqlite-wal");
        this.tables = context.tables();
        this.lock = lock;
        this.mark = mark;
        mark.requireThere(file);
        Database database = new Database(file, tables);
        writer = database.connectWriter();
        moments = new Moments(database, readers);
        try {
            moments.show();
            mark.requireReached(moments.index(), log);
            syncFolder(directory);
            measure();
        } catch (SQLException | IOException | RuntimeException e) {
            moments.close();
            writer.close();
            throw e;
        }
    }

    static SqliteStore open(StorageBackendContext context, int readers) {
        Path directory = context.directory();
        DirectoryLock lock = DirectoryLock.acquire(directory);
        try {
            IndexMark mark = new IndexMark(directory);
            try {
                return new SqliteStore(context, readers, lock, mark);
            } catch (SQLException | IOException | RuntimeException e) {
                mark.close();
                throw e;
            }
        } catch (SQLException e) {
            lock.close();
            throw Sql.failure(directory.resolve("store.sqlite"), e);
        } catch (IOException e) {
            lock.close();
            throw StorageErrors.of(directory, e);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    @Override
    public long appliedIndex() {
        return moments.index();
    }

    @Override
    public BaseView openView() {
        return moments.open();
    }

    @Override
    public void apply(Memtable writes, long appliedIndex) {
        synchronized (writing) {
            try {
                for (Table table : tables) {
                    if (!writes.isEmpty(table.ordinal())) {
                        try (TableWriter rows = new TableWriter(file, writer, Row.table(table))) {
                            writes.forEach(table.ordinal(), rows);
                            rows.flush();
                        }
                    }
                }
                try (Statement statement = writer.createStatement()) {
                    statement.execute("UPDATE meta SET applied = " + appliedIndex + ", crc = "
                            + Database.indexCheck(appliedIndex));
                }
                writer.commit();
                mark.write(appliedIndex);
                moments.show();
                if (Files.size(log) > Database.LOG_LIMIT) {
                    emptyLog(false);
                }
                measure();
            } catch (SQLException e) {
                throw Sql.failure(file, e);
            } catch (IOException e) {
                throw StorageErrors.of(file, e);
            }
        }
    }

    /**
     * Checkpoints the WAL and publishes a new snapshot, so that new views read from the database file. Once no view
     * uses the WAL, SQLite can reuse it from its beginning.
     */
    private void emptyLog(boolean truncate) throws SQLException {
        writer.setAutoCommit(true);
        try (Statement statement = writer.createStatement()) {
            statement.execute("PRAGMA wal_checkpoint(PASSIVE)");
            moments.show();
            if (truncate) {
                // Do not wait for open views. If any remain, a later call truncates the WAL.
                statement.execute("PRAGMA busy_timeout = 0");
                statement.execute("PRAGMA wal_checkpoint(TRUNCATE)");
                statement.execute("PRAGMA busy_timeout = 5000");
            }
        } finally {
            writer.setAutoCommit(false);
        }
    }

    private void measure() throws SQLException {
        try (Statement statement = writer.createStatement()) {
            long pages = Database.number(statement, "PRAGMA page_count")
                    - Database.number(statement, "PRAGMA freelist_count");
            inUse = pages * Database.number(statement, "PRAGMA page_size");
        } finally {
            writer.rollback();
        }
    }

    @Override
    public long diskBytes() {
        return size(file) + size(log);
    }

    /**
     * Returns the size of a file, or 0 if the size cannot be read. That is not an error, because the WAL file does not
     * always exist.
     */
    private static long size(Path path) {
        try {
            return Files.size(path);
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public long inUseBytes() {
        return inUse;
    }

    @Override
    public long memoryBytes() {
        return StorageStats.UNKNOWN;
    }

    @Override
    public void checkpoint(Path target) {
        if (Files.exists(target)) {
            throw new StorageException(Kind.IO, target + ": already exists");
        }
        synchronized (writing) {
            try {
                Files.createDirectory(target);
                Path copy = target.resolve(file.getFileName());
                writer.setAutoCommit(true);
                try (Statement statement = writer.createStatement()) {
                    statement.execute("VACUUM INTO '" + copy.toString().replace("'", "''") + "'");
                } finally {
                    writer.setAutoCommit(false);
                }
                Path copiedMark = target.resolve(IndexMark.NAME);
                Files.copy(directory.resolve(IndexMark.NAME), copiedMark);
                for (Path written : List.of(copy, copiedMark)) {
                    try (FileChannel channel = FileChannel.open(written, StandardOpenOption.WRITE)) {
                        channel.force(true);
                    }
                }
                syncFolder(target);
                syncFolder(target.toAbsolutePath().getParent());
            } catch (SQLException e) {
                throw Sql.failure(target, e);
            } catch (IOException e) {
                throw StorageErrors.of(target, e);
            }
        }
    }

    @Override
    public void reclaim() {
        try {
            while (!freeSomePages()) {
                // freeSomePages() releases the write lock when it returns, so that writes can proceed between batches.
                Thread.onSpinWait();
            }
            synchronized (writing) {
                emptyLog(true);
                measure();
            }
        } catch (SQLException e) {
            throw Sql.failure(file, e);
        }
    }

    /** Releases a batch of free pages. Returns true if none remain. */
    private boolean freeSomePages() throws SQLException {
        synchronized (writing) {
            try (Statement statement = writer.createStatement()) {
                // execute() would free only one page and leave the statement open.
                statement.executeUpdate("PRAGMA incremental_vacuum(" + PAGES_AT_A_TIME + ")");
                writer.commit();
                boolean none = Database.number(statement, "PRAGMA freelist_count") == 0;
                writer.rollback();
                moments.show();
                return none;
            }
        }
    }

    private static void syncFolder(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public void close() {
        try (lock;
                mark;
                writer;
                moments) {
            // Closes every resource, even if closing another one throws.
        } catch (SQLException e) {
            throw Sql.failure(file, e);
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }
}
