package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that tables may have any name that the contract allows, including names that an engine uses internally. */
@Rule("Any table name that matches [a-z_]+ must work, and must not collide with the engine's own data.")
public interface NameTests extends StorageFixture {
    /** The tables with which a node opens its store. */
    List<Table> OF_A_NODE = List.of(
            new Table(0, "head"),
            new Table(1, "history", true),
            new Table(2, "log", true),
            new Table(3, "lease"),
            new Table(4, "lease_key"),
            new Table(5, "meta"),
            new Table(6, "member"),
            new Table(7, "alarm"),
            new Table(8, "count"),
            new Table(9, "auth"),
            new Table(10, "auth_user"),
            new Table(11, "auth_role"));

    /** Names that are reserved in engines, query languages or file systems. */
    List<Table> AWKWARD = tables(
            "_", "applied", "con", "data", "default", "index", "key", "lock", "main", "mark", "meta", "order", "state",
            "table", "value", "wal");

    private static List<Table> tables(String... names) {
        return IntStream.range(0, names.length)
                .mapToObj(i -> new Table(i, names[i]))
                .toList();
    }

    /** Opens the store with a node's tables, so that a backend that passes the kit can also run a node. */
    @Test
    default void keepsTheTablesOfANode() {
        keepsApart(OF_A_NODE);
    }

    /** An engine's internal data must not collide with a table. */
    @Test
    default void keepsTablesWithAwkwardNames() {
        keepsApart(AWKWARD);
    }

    private void keepsApart(List<Table> tables) {
        Table[] all = tables.toArray(Table[]::new);
        try (StorageBackend backend = open(directory(), all)) {
            for (Table table : tables) {
                assertThat(Records.all(backend, table)).as(table.name()).isEmpty();
            }
            try (WriteTxn txn = backend.begin()) {
                tables.forEach(table -> Records.put(txn, table, "k", "in " + table.name()));
                txn.commit(1);
            }
            backend.sync();
        }
        try (StorageBackend backend = open(directory(), all)) {
            assertThat(backend.appliedIndex()).isEqualTo(1);
            for (Table table : tables) {
                assertThat(Records.all(backend, table)).as(table.name()).isEqualTo(Map.of("k", "in " + table.name()));
            }
        }
    }
}
