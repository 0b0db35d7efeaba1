package dev.quoin.backend.mapdb;

import dev.quoin.api.storage.Table;
import java.util.ArrayList;
import java.util.List;
import org.mapdb.BTreeMap;
import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.Serializer;
import org.mapdb.Store;
import org.mapdb.StoreDirect;
import org.mapdb.volume.Volume;

/**
 * MapDB over a volume, with one tree per table. The tables that the store was opened with come first, in ordinal order,
 * followed by any other stored tables.
 */
final class Trees {
    private static final String PREFIX = "table.";

    private final DB db;
    private final Store records;
    private final List<String> names;
    private final List<BTreeMap<byte[], byte[]>> all;

    private Trees(DB db, Store records, List<String> names) {
        this.db = db;
        this.records = records;
        this.names = names;
        this.all = names.stream().map(name -> tree(db, name)).toList();
    }

    /** Returns the tree names of the tables, in ordinal order. */
    static List<String> namesOf(List<Table> tables) {
        return tables.stream().map(table -> PREFIX + table.name()).toList();
    }

    /** Opens the writer's trees, creating any that are missing. */
    static Trees writable(Volume volume, boolean present, List<String> wanted, Tuning tuning) {
        // No locking or header checksum is needed: there is one thread, and pages have checksums.
        DB db = DBMaker.volumeDB(volume, present)
                .checksumHeaderBypass()
                .concurrencyDisable()
                .make();
        Store records = db.getStore();
        if (tuning.cachedNodes() > 0) {
            db = new DB(new NodeCache(records, tuning.cachedNodes()), true, false, db.getClassLoader(), 0);
        }
        List<String> names = new ArrayList<>(wanted);
        for (String stored : db.getAllNames()) {
            if (!names.contains(stored)) {
                names.add(stored);
            }
        }
        return new Trees(db, records, List.copyOf(names));
    }

    /** Opens the readers' trees. */
    static Trees readOnly(Volume volume, List<String> wanted) {
        DB db = DBMaker.volumeDB(volume, true).checksumHeaderBypass().readOnly().make();
        return new Trees(db, db.getStore(), wanted);
    }

    /** Returns true if a volume has a tree for each of the names. */
    static boolean exist(Volume volume, List<String> names) {
        return names.stream().allMatch(readOnly(volume, List.of()).db::exists);
    }

    private static BTreeMap<byte[], byte[]> tree(DB db, String name) {
        return db.treeMap(name)
                .keySerializer(Serializer.BYTE_ARRAY)
                .valueSerializer(Serializer.BYTE_ARRAY)
                .createOrOpen();
    }

    BTreeMap<byte[], byte[]> of(int ordinal) {
        return all.get(ordinal);
    }

    List<BTreeMap<byte[], byte[]>> all() {
        return all;
    }

    List<String> names() {
        return names;
    }

    Store store() {
        return db.getStore();
    }

    /** Returns the bytes that MapDB can reuse within its space. */
    long freeBytes() {
        return ((StoreDirect) records).getFreeSize();
    }

    DB db() {
        return db;
    }
}
