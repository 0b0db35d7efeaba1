package dev.quoin.log.postgres;

import dev.quoin.api.host.Host;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.postgres.connection.Database;
import dev.quoin.log.postgres.connection.Timeline;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Ties a process to the table that its first connection found. A logical copy has other OIDs or another system
 * identifier. A physical copy has the same ones, so the identity also includes the configured hosts. Thread-safe.
 *
 * <p>If a complete copy replaces the table, as after {@code pg_upgrade}, the process exits, so that its successor can
 * move to the copy with the other members. If the copy lacks a record, the process refuses it but keeps running: an
 * exit would discard the unsynced state, which may hold the only evidence of that loss. If the copy is trimmed beyond
 * that record, it may be either, so the process exits only after it has synced its state.
 */
final class LogIdentity {
    private static final String QUERY = "SELECT oid, %s FROM pg_database WHERE datname = current_database()";

    private final Database database;
    private final LogTable table;
    private final Host host;
    private final AtomicReference<@Nullable Ids> first = new AtomicReference<>();
    private final AtomicReference<LastRecord> last = new AtomicReference<>(LastRecord.NONE);

    private record Ids(long system, long database, long table) {
        /** The system identifier is 0 while the user may not read it. */
        boolean matches(Ids other) {
            return database == other.database
                    && table == other.table
                    && (system == other.system || system == 0 || other.system == 0);
        }
    }

    LogIdentity(Database database, LogTable table, Host host) {
        this.database = database;
        this.table = table;
        this.host = host;
    }

    /** Returns true once a connection has found the table. */
    boolean isKnown() {
        return first.get() != null;
    }

    /** Checks that a new connection reaches the same table as the first one. */
    void require(Connection connection) throws SQLException {
        long system = Timeline.of(connection).system();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(QUERY.formatted(table.oid()))) {
            row.next();
            Ids found = new Ids(system, row.getLong(1), row.getLong(2));
            if (found.table == 0) {
                throw database.failure(
                        Reason.CORRUPT, "the log's table is missing: unless it is being restored, it lost records");
            }
            Ids earlier = first.compareAndExchange(null, found);
            if (earlier != null && !earlier.matches(found)) {
                throw replaced(connection);
            }
        }
    }

    /** Returns the table's OID. Statements must check it, because a table can be renamed while a connection is open. */
    long tableOid() {
        Ids ids = first.get();
        return ids == null ? 0 : ids.table;
    }

    void requireTable(Connection connection, long oid) throws SQLException {
        if (oid != tableOid()) {
            throw replaced(connection);
        }
    }

    /** Notes a record of this table. Must be called before the engine learns of that record. */
    void saw(long position, byte[] record) {
        last.accumulateAndGet(new LastRecord(position, record), LastRecord::later);
    }

    private ClusterException replaced(Connection connection) throws SQLException {
        ClusterException copy = database.failure(
                Reason.CORRUPT,
                "the log's table was replaced by a copy: start this member again;"
                        + " the cluster serves after all members have restarted");
        switch (Objects.requireNonNull(last.get()).findIn(connection, table)) {
            case FOUND -> host.fatal(String.valueOf(copy.getMessage()), copy);
            case TRIMMED -> host.fatalAfterSync(String.valueOf(copy.getMessage()), copy);
            case MISSING -> {}
        }
        return database.failure(
                Reason.CORRUPT, "the log's table was replaced: unless it is still being restored, it lost records");
    }

    /** Returns the identity, or an empty string before the first connection. */
    String text() {
        Ids ids = first.get();
        return ids == null
                ? ""
                : "table OID " + ids.table + " in database OID " + ids.database + " of system " + ids.system + " at "
                        + String.join(",", new TreeSet<>(database.url().hosts()));
    }
}
