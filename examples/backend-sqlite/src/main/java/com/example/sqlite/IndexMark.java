package com.example.sqlite;

import dev.quoin.backend.support.AlternatingMark;
import dev.quoin.backend.support.AlternatingMark.Mark;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A copy of the applied index, kept in a separate file to detect data loss. SQLite itself does not report data loss. It
 * silently ignores the corrupt end of a WAL, and it creates a new database if the database file is missing.
 */
final class IndexMark implements AutoCloseable {
    static final String NAME = "mark";

    private static final long MAGIC = 0x53514c4d41524b31L;

    private final Path file;
    private final FileChannel channel;
    private final AlternatingMark mark;
    private final Mark last;
    private long number;

    IndexMark(Path directory) throws IOException {
        file = directory.resolve(NAME);
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        mark = new AlternatingMark(file, channel, MAGIC, 1);
        last = mark.read();
        number = last == null ? 0 : last.number();
    }

    /** Fails if the database file is missing although a mark exists. Call this before SQLite creates a new file. */
    void requireThere(Path database) {
        if (last != null && !Files.exists(database)) {
            throw Sql.corrupt(database, "the file is missing");
        }
    }

    /** Fails if the database's index is lower than the mark, or if the database has data but the mark is missing. */
    void requireReached(long index, Path log) throws IOException {
        if (last == null && index > 0) {
            throw Sql.corrupt(file, "the mark is missing or damaged");
        }
        if (last != null && index < last.value()) {
            throw Sql.corrupt(log, "the log is missing or damaged: index " + index + " instead of " + last.value());
        }
        if (last == null) {
            write(0);
        }
    }

    /** Records an index that is already durable in the database. */
    void write(long index) throws IOException {
        mark.write(new Mark(++number, index));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
