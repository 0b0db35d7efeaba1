package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.Table;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;

/**
 * The column families of an open store.
 *
 * @param meta the family that holds the applied index
 * @param byOrdinal the families of the requested tables, by ordinal
 * @param all all families, including those of tables that were not requested
 */
record Families(ColumnFamilyHandle meta, List<ColumnFamilyHandle> byOrdinal, List<ColumnFamilyHandle> all) {
    /** Prefix that keeps table names from colliding with the default family, which holds the applied index. */
    private static final String TABLE_PREFIX = "table.";

    static final byte[] APPLIED_KEY = "applied".getBytes(StandardCharsets.US_ASCII);

    static Families of(List<String> names, List<ColumnFamilyHandle> handles, List<Table> tables) {
        List<ColumnFamilyHandle> byOrdinal = tables.stream()
                .map(table -> handles.get(names.indexOf(nameOf(table))))
                .toList();
        return new Families(handles.get(names.indexOf("default")), byOrdinal, List.copyOf(handles));
    }

    /** Returns the name of a table's column family. */
    static String nameOf(Table table) {
        return TABLE_PREFIX + table.name();
    }

    ColumnFamilyHandle of(Table table) {
        if (table.ordinal() < 0 || table.ordinal() >= byOrdinal.size()) {
            throw new IllegalArgumentException("not a table of this store: " + table);
        }
        return byOrdinal.get(table.ordinal());
    }
}
