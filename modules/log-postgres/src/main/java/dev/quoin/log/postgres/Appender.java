package dev.quoin.log.postgres;

import dev.quoin.api.log.LogBatch;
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
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * Batches queued appends, and inserts, confirms and announces each batch in one round trip. Not thread-safe.
 *
 * <p>The three transactions share one session, because a new connection might reach a different server.
 */
final class Appender {
    /** The size limit of a batch. Larger statements do not improve throughput. */
    private static final long ENOUGH_BYTES = 4 << 20;

    /**
     * The SQL that inserts records. The lock is taken in its own statement before the last position is read, because a
     * statement sees only the commits that precede its start. If the table is empty, the returned position is null. The
     * search for an anchor has an order and a limit, so that a plan that was made for a small table still uses the
     * index.
     *
     * <p>Two session settings outlast the transaction if it commits: {@code quoin.append} is the batch's number, and
     * {@code quoin.end} is the {@link Announcement}'s payload, or empty if no row was added.
     */
    private static final String INSERT = """
            BEGIN;
            %3$s;
            WITH tail AS (SELECT position FROM %1$s ORDER BY position DESC LIMIT 1),
            anchors AS (
              SELECT NOT EXISTS (SELECT FROM unnest(?::bigint[], ?::bytea[]) AS anchor (place, prefix) WHERE (
                SELECT position = place AND substring(record FOR length(prefix)) = prefix
                FROM %1$s WHERE position >= place ORDER BY position LIMIT 1) IS NOT TRUE) AS hold),
            added AS (
              INSERT INTO %1$s (position, record)
              SELECT tail.position + item.place, item.record
              FROM tail, unnest(?::bytea[]) WITH ORDINALITY AS item (record, place)
              WHERE tail.position >= ? AND %2$s AND (SELECT hold FROM anchors) AND %4$s = ?
              RETURNING tableoid, position)
            SELECT (SELECT position FROM tail), (SELECT count(*) FROM added), (SELECT hold FROM anchors), %4$s,
              set_config('quoin.append', ?, false), %5$s,
              set_config('quoin.end', (SELECT concat_ws(' ', max(tableoid), max(position)) FROM added), false);
            COMMIT;
            """;

    private static final String END = "current_setting('quoin.end')";

    /**
     * The SQL expression that notifies readers of the new records. It cannot be part of the transaction that confirms
     * durability, because PostgreSQL would then send the notification even after an interrupted wait for the standbys.
     */
    private static final String ANNOUNCE = "pg_notify('%s', %s)::text || " + Durability.NO_WAIT + " IS NOT NULL";

    /** The query for the last batch whose insert has committed. It also ends a failed transaction. */
    private static final String LAST_COMMITTED = "ROLLBACK; SELECT current_setting('quoin.append', true)";

    private static final long SEPARATE_NANOS = Duration.ofMinutes(1).toNanos();

    /** The number of results to skip before that of the insert. */
    private static final int RESULTS_BEFORE = 2;

    /** The protocol's overhead for each record. */
    private static final int LENGTH_BYTES = 4;

    private final Database database;
    private final Primaries primaries;
    private final Link link;
    private final LogIdentity identity;
    private final Durability durability;
    private final String sql;
    private final String sqlWithoutAnnouncement;
    private final String announce;
    private final ArrayDeque<Append> waiting = new ArrayDeque<>();
    private long batches;

    /** The time until which announcements are sent separately, so that their failure does not fail the appends. */
    private long separateUntil = System.nanoTime();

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
        String notify = ANNOUNCE.formatted(table.name(), tuning.announce() ? END : "''");
        String insert = INSERT.formatted(
                table.name(), durability.condition(), table.lock(), table.oid(), Durability.UNCONFIRMED);
        String hasRows = END + " <> ''";
        String gap = ";" + Gap.query(table, END);
        this.sql = insert + durability.confirmation(hasRows, notify) + gap;
        this.sqlWithoutAnnouncement = insert + durability.confirmation(hasRows, "false") + gap;
        this.announce = "SELECT " + notify;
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
        Stored stored;
        primaries.appendWaits();
        try {
            connection = connection();
            stored = store(connection, group);
        } catch (ClusterException e) {
            group.forEach(append -> append.done().failed(e));
            return;
        }
        link.markIdle();
        primaries.appendSucceeded();
        List<byte[]> records = new ArrayList<>(stored.gap());
        long first = stored.after() + 1 - records.size();
        int size = records.size();
        group.forEach(append -> records.addAll(append.records()));
        for (Append append : group) {
            size += append.records().size();
            LogBatch end = new LogBatch(first, records.subList(0, size));
            identity.saw(end.last(), append.records().getLast());
            append.done().done(end);
        }
        if (!stored.isAnnounced()) {
            announce(connection);
        }
    }

    /** A durable batch, which follows a position. The gap is empty, or ends at that position. */
    private record Stored(long after, boolean isAnnounced, List<byte[]> gap) {}

    private void announce(Connection connection) {
        try (PreparedStatement statement = connection.prepareStatement(announce)) {
            statement.execute();
        } catch (SQLException e) {
            // Readers find the records after the next append or when their wait times out.
            link.dropAfter(e);
        }
    }

    private Connection connection() {
        try {
            return link.checkedConnection();
        } catch (SQLException e) {
            throw link.failure(Reason.IO, e);
        }
    }

    private Stored store(Connection connection, List<Append> group) {
        long known = group.stream().mapToLong(Append::known).max().orElse(0);
        byte[][] records =
                group.stream().flatMap(append -> append.records().stream()).toArray(byte[][]::new);
        String batch = Long.toString(++batches);
        boolean announces = System.nanoTime() - separateUntil >= 0;
        try (PreparedStatement statement = connection.prepareStatement(announces ? sql : sqlWithoutAnnouncement)) {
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
            statement.setString(6, batch);
            long earliest = anchored.stream().mapToLong(Append::known).min().orElse(Long.MAX_VALUE);
            Gap.bind(statement, 7, earliest, identity.tableOid(), records.length);
            // Allow one timeout for sending and one for the response.
            long bytes = group.stream().mapToLong(Append::bytes).sum() + (long) LENGTH_BYTES * records.length;
            WriteTimeout.execute(statement, bytes, database.timeout().multipliedBy(2));
            long after = tail(statement, known);
            // Skip the result of the insert's commit.
            statement.getMoreResults();
            statement.getMoreResults();
            boolean isAnnounced = durability.requireConfirmed(statement, Reason.TIMEOUT);
            statement.getMoreResults();
            return new Stored(after, isAnnounced, Gap.read(statement, after));
        } catch (SQLException e) {
            if (SqlStates.isRefusal(e) && isRolledBack(connection, batch)) {
                throw link.failure(Reason.IO, e);
            }
            if (SqlStates.mayComeFromNotification(e)) {
                separateUntil = System.nanoTime() + SEPARATE_NANOS;
            }
            throw link.failure(Reason.TIMEOUT, e);
        }
    }

    /**
     * Returns true if the session shows that a batch failed before its insert committed, and not afterwards. Only an
     * open transaction guarantees that a pooler passes the query to the same session.
     */
    private static boolean isRolledBack(Connection connection, String batch) {
        try (PreparedStatement statement = connection.prepareStatement(LAST_COMMITTED)) {
            if (connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.FAILED) {
                return false;
            }
            statement.execute();
            statement.getMoreResults();
            try (ResultSet row = statement.getResultSet()) {
                return row.next() && !batch.equals(row.getString(1));
            }
        } catch (SQLException e) {
            return false;
        }
    }

    /** Returns the last position before the new records, or throws the reason why the insert added none. */
    private long tail(PreparedStatement statement, long known) throws SQLException {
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
            identity.requireTable(statement.getConnection(), row.getLong(4));
            if (!row.getBoolean(3)) {
                throw database.failure(Reason.IO, "the last record that this member has read was trimmed or replaced");
            }
            if (row.getLong(2) == 0) {
                throw durability.unfit();
            }
            return tail;
        }
    }
}
