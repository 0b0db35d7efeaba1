package dev.quoin.log.postgres;

import dev.quoin.api.host.Meters;
import dev.quoin.api.log.LogBatch;
import dev.quoin.log.postgres.connection.Database;
import dev.quoin.log.postgres.connection.Link;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the records after a position, blocking until at least one is durable. Not thread-safe. */
final class Reader {
    /** The read query. It sums record sizes without fetching records that are stored out of line. */
    private static final String READ = """
            SELECT position, record FROM (
              SELECT position, record, sum(octet_length(record)) OVER (ORDER BY position) AS bytes
              FROM %s WHERE position > ? AND position <= ? AND %s = ? ORDER BY position LIMIT %d) AS next
            WHERE bytes <= ? OR bytes = octet_length(record) ORDER BY position""";

    private static final int MIN_ROWS = 2;
    private static final int MAX_ROWS = 1000;

    /** Exceeds the reads of {@link #MIN_ROWS} that the engine needs to reread its last records after a failure. */
    private static final int READS_BEFORE_GROWTH = 50;

    private static final long MEASURE_NANOS = Duration.ofSeconds(10).toNanos();

    private final Database database;
    private final Link link;
    private final LogTable table;
    private final LogIdentity identity;
    private final Durability durability;
    private final Meters.Gauge tableBytes;
    private @Nullable DurableEnd end;

    /** Shrinks after a failed query. A timeout or a proxy could otherwise end every read of a long backlog. */
    private int maxRows;

    private int readsAtLimit;
    private String read;
    private long measuredAt = System.nanoTime() - MEASURE_NANOS;

    Reader(Database database, Link link, LogTable table, LogIdentity identity, Durability durability, Meters meters) {
        this.database = database;
        this.link = link;
        this.table = table;
        this.maxRows = MAX_ROWS;
        this.read = READ.formatted(table.name(), table.oid(), maxRows);
        this.identity = identity;
        this.durability = durability;
        this.tableBytes = meters.gauge("quoin_postgres_table_bytes", "The size of the shared log's table on disk.");
    }

    LogBatch read(long after, int maxBytes) throws SQLException {
        Connection connection = link.connection();
        if (System.nanoTime() - measuredAt >= MEASURE_NANOS) {
            measuredAt = System.nanoTime();
            tableBytes.set((double) table.bytes(connection));
        }
        DurableEnd durable = end;
        if (durable == null || !durable.isOf(connection)) {
            durable = new DurableEnd(database, connection, table, identity, durability);
            end = durable;
        }
        LogBatch found = find(connection, after, durable.awaitAfter(after), maxBytes);
        while (found == null) {
            // The log was trimmed past the known end, or the table has lost records.
            durable.forget();
            found = find(connection, after, durable.awaitAfter(after), maxBytes);
        }
        if (!found.records().isEmpty()) {
            identity.saw(found.last(), found.records().getLast());
        }
        return found;
    }

    private @Nullable LogBatch find(Connection connection, long after, long upTo, int maxBytes) throws SQLException {
        long first = after + 1;
        List<byte[]> records = new ArrayList<>();
        try (PreparedStatement search = connection.prepareStatement(read)) {
            search.setLong(1, after);
            search.setLong(2, upTo);
            search.setLong(3, identity.tableOid());
            search.setInt(4, maxBytes);
            try (ResultSet rows = search.executeQuery()) {
                while (rows.next()) {
                    byte[] record = rows.getBytes(2);
                    if (record.length == 0) {
                        records.clear();
                        first = rows.getLong(1) + 1;
                    } else {
                        first = records.isEmpty() ? rows.getLong(1) : first;
                        records.add(record);
                    }
                }
            }
        } catch (SQLException e) {
            limitRows(Math.max(MIN_ROWS, maxRows / 2));
            throw e;
        }
        if (maxRows < MAX_ROWS && ++readsAtLimit >= READS_BEFORE_GROWTH) {
            limitRows(Math.min(MAX_ROWS, maxRows * 2));
        }
        return records.isEmpty() && first == after + 1 ? null : new LogBatch(first, records);
    }

    /** The limit is part of the text, because a prepared statement's generic plan cannot use a parameter's value. */
    private void limitRows(int rows) {
        maxRows = rows;
        readsAtLimit = 0;
        read = READ.formatted(table.name(), table.oid(), rows);
    }
}
