package dev.quoin.log.postgres;

import dev.quoin.api.host.Agent;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.log.postgres.connection.Database;
import dev.quoin.log.postgres.connection.Link;
import dev.quoin.log.postgres.connection.PoolerCheck;
import dev.quoin.log.postgres.connection.Primaries;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The PostgreSQL log. One thread appends and trims, and another reads; each has its own connection. */
final class PostgresLog implements SharedLog {
    private static final int MAX_PENDING = 4096;

    private final Database database;
    private final LogTable table;
    private final LogIdentity identity;
    private final Durability durability;
    private final Primaries primaries;
    private final Link writing;
    private final Link reading;
    private final Appender appender;
    private final Trimmer trimmer;
    private final Reader reader;
    private final Agent writer;
    private final Agent listener;
    private volatile boolean closed;

    PostgresLog(Database database, LogTable table, boolean oneCopy, boolean unverified, SharedLogContext context) {
        this.database = database;
        this.table = table;
        this.identity = new LogIdentity(database, table, context.host());
        this.durability = new Durability(database, oneCopy, unverified);
        // Different clusters can have the same ID, so the client name also includes a hash that identifies the table.
        // The hash covers the URL parameters, because they may select the table's schema.
        String client = "quoin %x/%x/%x "
                .formatted(
                        context.identity().clusterId(),
                        context.identity().memberId(),
                        (table.name() + database.url().parameters()).hashCode());
        primaries = new Primaries(database, oneCopy);
        PoolerCheck pooler = new PoolerCheck(database);
        writing = new Link(database, primaries, pooler, client + "appends", this::prepare);
        reading = new Link(database, primaries, pooler, client + "reads", connection -> {
            prepare(connection);
            listen(connection);
        });
        Tuning tuning = Tuning.of(context.host().knobs());
        appender = new Appender(database, primaries, writing, table, identity, durability, tuning);
        trimmer = new Trimmer(writing, table);
        reader = new Reader(
                database, reading, table, identity, durability, context.host().meters());
        writer = context.host().startAgent("log-append", MAX_PENDING, appender::flush);
        listener = context.host().startAgent("log-read", 2, () -> {});
        primaries.watch(client + "polls");
    }

    private void prepare(Connection connection) throws SQLException {
        durability.require(connection);
        // A lock timeout drops the connection, so this runs before the append is retried.
        table.terminateStalledLockHolder(connection, database.lockTimeoutSeconds());
        if (!identity.isKnown()) {
            // A table that disappears later may be about to be restored, and a new one would be in the way.
            table.create(connection);
        }
        identity.require(connection);
    }

    private void listen(Connection connection) throws SQLException {
        try (Statement listen = connection.createStatement()) {
            listen.execute("LISTEN " + table.name());
        }
    }

    /** Connects and checks that the database is suitable for the log. */
    void check() throws SQLException {
        writing.connection();
    }

    @Override
    public String identity() {
        return identity.text();
    }

    @Override
    public void append(long known, List<byte[]> records, Completion<Long> done) {
        appendAnchored(known, new byte[0], records, done);
    }

    @Override
    public void appendAnchored(long known, byte[] anchor, List<byte[]> records, Completion<Long> done) {
        appendAndRead(known, anchor, records, new Completion<>() {
            @Override
            public void done(LogBatch end) {
                done.done(end.last());
            }

            @Override
            public void failed(ClusterException cause) {
                done.failed(cause);
            }
        });
    }

    @Override
    public void appendAndRead(long known, byte[] anchor, List<byte[]> records, Completion<LogBatch> done) {
        // The writer may be stuck in a trim or a notification.
        primaries.appendWaits();
        if (!writer.offer(() -> appender.add(new Append(known, anchor, records, done)))) {
            done.failed(refusal());
        }
    }

    @Override
    public void read(long after, int maxBytes, Completion<LogBatch> done) {
        if (!listener.offer(() -> complete(done, reading, () -> reader.read(after, maxBytes)))) {
            done.failed(refusal());
        }
    }

    @Override
    public void trim(long upTo, Completion<Long> done) {
        Completion<Trimmer.Rest> step = new Completion<>() {
            @Override
            public void done(Trimmer.Rest rest) {
                if (rest.isNothing()) {
                    done.done(upTo);
                } else if (!writer.offer(() -> complete(this, writing, () -> trimmer.deleteBatch(rest)))) {
                    done.failed(refusal());
                }
            }

            @Override
            public void failed(ClusterException cause) {
                done.failed(cause);
            }
        };
        if (!writer.offer(() -> complete(step, writing, () -> trimmer.begin(upTo)))) {
            done.failed(refusal());
        }
    }

    private ClusterException refusal() {
        return closed
                ? database.failure(Reason.STOPPED, "the log is closed")
                : database.failure(Reason.IO, "more than " + MAX_PENDING + " requests are pending");
    }

    private static <T> void complete(Completion<T> done, Link link, Query<T> query) {
        T result;
        try {
            result = query.run();
        } catch (SQLException e) {
            done.failed(link.failure(Reason.IO, e));
            return;
        } catch (ClusterException e) {
            done.failed(e);
            return;
        }
        done.done(result);
    }

    private interface Query<T> {
        T run() throws SQLException;
    }

    @Override
    public void close() {
        closed = true;
        writing.close();
        reading.close();
        primaries.close();
        writer.close();
        listener.close();
    }
}
