package dev.quoin.api.storage;

import dev.quoin.api.host.Meters;
import java.nio.file.Path;
import java.util.List;

/**
 * The location and the tables of a store.
 *
 * @param directory an existing directory that the backend owns exclusively. The backend must leave only regular files
 *     and directories in it. The backend syncs this directory to make its entries durable. The node makes the creation
 *     of the directory itself durable.
 * @param tables all tables that will be used. Each table's index in the list equals its ordinal, so ordinals count from
 *     0 without gaps. A table that is new to the store begins empty. If the store holds a table that is not in the
 *     list, that table is left unchanged.
 * @param meters publishes the store's own metrics. A callback may run during and after {@link StorageBackend#close}, so
 *     it MUST NOT read memory that closing frees.
 */
public record StorageBackendContext(Path directory, List<Table> tables, Meters meters) {
    /** Creates a context whose metrics are not published. */
    public StorageBackendContext(Path directory, List<Table> tables) {
        this(directory, tables, Meters.NONE);
    }

    /** Checks that each table's list index equals its ordinal. */
    public StorageBackendContext {
        tables = List.copyOf(tables);
        for (int i = 0; i < tables.size(); i++) {
            if (tables.get(i).ordinal() != i) {
                throw new IllegalArgumentException("table " + tables.get(i) + " is not at its ordinal");
            }
        }
    }
}
