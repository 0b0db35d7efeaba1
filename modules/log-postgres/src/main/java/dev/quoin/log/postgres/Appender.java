package dev.quoin.log.postgres;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.postgres.connection.Database;
import dev.quoin.log.postgres.connection.Link;
import dev.quoin.log.postgres.connection.Primaries;
import dev.quoin.log.postgres.connection.SqlStates;
import dev.quoin.log.postgres.connection.WriteTimeout;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Batches queued appends into one statement. Not thread-safe. */
final class Appender {
    /** The size limit of a batch. Larger statements do not improve throughput. */
    private static final long ENOUGH_BYTES = 4 << 20;

    /**
     * The SQL that appends records in one round trip. The lock is taken in its own statement before the last position
     * is read, because a statement sees only the commits that precede its start. If the table is empty, the returned
     * position is null. The search for an anchor has an order and a limit, so that a plan that was made for a small
     * table still uses the index.
     */
    private static final String APPEND = """
            BEGIN;
            %3$s;
            WITH tail AS (SELECT position, tableoid FROM %1$s ORDER BY position DESC LIMIT 1),
            anchors AS (
              SELECT NOT EXISTS (SELECT FROM unnest(?::bigint[], ?::bytea[]) AS anchor (place, prefix) WHERE (
                SELECT position = place AND substring(record FOR length(prefix)) = prefix
                FROM %1$s WHERE position >= place ORDER BY position LIMIT 1) IS NOT TRUE) AS hold),
            added AS (
              INSERT INTO %1$s (position, record)
              SELECT tail.position + item.place, item.record
              FROM tail, unnest(?::bytea[]) WITH ORDINALITY AS item (record, place)
              WHERE tail.position >= ? AND %2$s AND (SELECT hold FROM anchors) AND %4$s = ?
              RETURNING 1)
            SELECT (SELECT position FROM tail), (SELECT count(*) FROM added), (SELECT tableoid FROM tail),
              (SELECT hold FROM anchors), %4$s;
            COMMIT""";

    private static final String ANNOUNCE = "SELECT pg_notify('%s', ?), %s";

    /** The number of results to skip before that of the insert. */
    private static final int RESULTS_BEFORE = 2;

    /** The protocol's overhead for each record. */
    private static final int LENGTH_BYTES = 4;

    private final Database database;
    private final Primaries primaries;
    private final Link link;
    private final LogIdentity identity;
    private final Durability durability;
    private final Tuning tuning;
    private final String sql;
    private final String announce;
    private final ArrayDeque<Append> waiting = new ArrayDeque<>();

    Appender(
            Database database,
            Primaries primaries,
            Link link,
            LogTable table,
            LogIdentity identity,
            Durability durability,
            Tuning tuning) {
        this.database = database;
        this.primaries = primaries;
        this.link = link;
        this.identity = identity;
        this.durability = durability;
        this.sql = APPEND.formatted(table.name(), durability.condition(), table.lock(), table.oid());
        this.tuning = tuning;
        this.announce = ANNOUNCE.formatted(table.name(), Durability.NO_WAIT);
    }

    void add(Append append) {
        waiting.add(append);
    }

    /** Writes all queued appends. */
    void flush() {
        while (!waiting.isEmpty()) {
            List<Append> group = new ArrayList<>();
            long bytes = 0;
            do {
                Append next = waiting.remove();
                group.add(next);
                bytes += next.bytes();
            } while (!waiting.isEmpty() && bytes + waiting.element().bytes() <= ENOUGH_BYTES);
            append(group);
        }
    }

    private void append(List<Append> group) {
        Connection connection;
        Announcement before;
        primaries.appendWaits();
        try {
            connection = connection();
            before = insert(connection, group);
            confirm(connection);
        } catch (ClusterException e) {
            group.forEach(append -> append.done().failed(e));
            return;
        }
        primaries.appendSucceeded();
        long last = before.position();
        for (Append append : group) {
            last += append.records().size();
            identity.saw(last, append.records().getLast());
            append.done().done(last);
        }
        announce(connection, new Announcement(before.table(), last));
    }

    /**
     * Notifies readers of the new records, in a separate transaction. The notification cannot be part of the
     * transaction that confirms durability, because PostgreSQL would then send it even after an interrupted wait for
     * the standbys.
     */
    private void announce(Connection connection, Announcement durable) {
        try (PreparedStatement statement = connection.prepareStatement(announce)) {
            statement.setString(1, tuning.announce() ? durable.payload() : Announcement.UNCONFIRMED);
            statement.execute();
            link.markIdle();
        } catch (SQLException e) {
            // Readers find the records after the next append or when their wait times out.
            link.dropAfter(e);
        }
    }

    private Connection connection() {
        try {
            return link.testedConnection();
        } catch (SQLException e) {
            throw link.failure(Reason.IO, e);
        }
    }

    /** Inserts the records. Returns the table's OID and the last position before the new records. */
    private Announcement insert(Connection connection, List<Append> group) {
        long known = group.stream().mapToLong(Append::known).max().orElse(0);
        byte[][] records =
                group.stream().flatMap(append -> append.records().stream()).toArray(byte[][]::new);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            List<Append> anchored =
                    group.stream().filter(append -> append.anchor().length > 0).toList();
            statement.setObject(1, anchored.stream().mapToLong(Append::known).toArray());
            statement.setArray(
                    2,
                    connection.createArrayOf(
                            "bytea", anchored.stream().map(Append::anchor).toArray(byte[][]::new)));
            statement.setArray(3, connection.createArrayOf("bytea", records));
            statement.setLong(4, known);
            statement.setLong(5, identity.tableOid());
            // Allow one timeout for sending and one for the response.
            long bytes = group.stream().mapToLong(Append::bytes).sum() + (long) LENGTH_BYTES * records.length;
            WriteTimeout.execute(statement, bytes, database.timeout().multipliedBy(2));
            return tail(statement, known);
        } catch (SQLException e) {
            throw link.failure(SqlStates.isRefusal(e) ? Reason.IO : Reason.TIMEOUT, e);
        }
    }

    /**
     * Confirms durability on the connection that inserted the records, because a new connection might reach a different
     * server.
     */
    private void confirm(Connection connection) {
        try {
            durability.confirm(connection, Reason.TIMEOUT);
        } catch (SQLException e) {
            throw link.failure(Reason.TIMEOUT, e);
        }
    }

    private Announcement tail(PreparedStatement statement, long known) throws SQLException {
        for (int i = 0; i < RESULTS_BEFORE; i++) {
            statement.getMoreResults();
        }
        try (ResultSet row = statement.getResultSet()) {
            row.next();
            long tail = row.getLong(1);
            if (row.wasNull()) {
                throw database.failure(Reason.CORRUPT, "the log's table is empty: its rows were deleted externally");
            }
            if (tail < known) {
                throw database.failure(
                        Reason.CORRUPT, "the log ends at " + tail + " and held " + known + " before: it lost records");
            }
            identity.requireTable(statement.getConnection(), row.getLong(5));
            if (!row.getBoolean(4)) {
                throw database.failure(Reason.IO, "the last record that this member has read was trimmed or replaced");
            }
            if (row.getLong(2) == 0) {
                throw durability.unfit();
            }
            return new Announcement(row.getLong(3), tail);
        }
    }
}
