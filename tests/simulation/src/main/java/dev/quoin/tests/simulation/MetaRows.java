package dev.quoin.tests.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.History;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Tables;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Classifies the rows of the {@code meta} table, which docs/internals/formats/core-tables.md lists. */
final class MetaRows {
    /** The rows of release 60597e31 that may differ between members. */
    private static final String LOCAL = "format|format_before|term|revision|compacted|compacted_done|imported"
            + "|counts_verified|ahead_of_log|peak|indexed|note/.*|\u00ff.*";

    /** A new row is compared unless it is listed here. */
    private static final Pattern UNCOMPARED = Pattern.compile(
            LOCAL + "|generations|orphans_up_to|orphans_due|applied_checksum|applied_terms", Pattern.DOTALL);

    private static final Pattern PREVIOUS_RELEASE = Pattern.compile(
            LOCAL + "|configuration|cluster_version|removed_members|life/.*|repair/.*|downgrade|rules|revision_bump"
                    + "|history|source-awaits",
            Pattern.DOTALL);

    private static final Pattern NOT_IN_ETCD = Pattern.compile("life/.*|history|imported");

    private MetaRows() {}

    /** Returns the rows on which all members must agree, with hexadecimal values. */
    static Map<String, String> replicated(ReadView state) {
        Map<String, String> rows = all(state);
        rows.keySet().removeIf(UNCOMPARED.asMatchPredicate());
        return rows;
    }

    /** Deletes the rows that an import writes, but that etcd does not maintain. */
    static void keepOnlyEtcdRows(StorageBackend store) {
        delete(store, NOT_IN_ETCD.asMatchPredicate());
    }

    /**
     * Deletes the rows that the previous release does not write.
     *
     * @param migratedEarlier the members whose data directory IDs that release has lost in a migration
     */
    static void revertToPreviousRelease(StorageBackend store, List<Long> migratedEarlier) {
        flattenHistory(store);
        List<String> lost = migratedEarlier.stream()
                .map(id -> "life/" + HexFormat.of().toHexDigits(id))
                .toList();
        delete(
                store,
                name -> !PREVIOUS_RELEASE.matcher(name).matches()
                        || lost.contains(name)
                        || (!lost.isEmpty() && name.equals("history")));
    }

    /** Moves the history out of its generations, which the previous release does not have. */
    private static void flattenHistory(StorageBackend store) {
        try (ReadView before = store.openView();
                WriteTxn txn = store.begin();
                Cursor stored = before.cursor(Tables.HISTORY, null, null);
                Cursor flat = History.of(before).sweep(null, null)) {
            for (boolean on = stored.first(); on; on = stored.next()) {
                txn.delete(Tables.HISTORY, Keys.copy(stored.key()));
            }
            for (boolean on = flat.first(); on; on = flat.next()) {
                txn.put(Tables.HISTORY, Keys.copy(flat.key()), Keys.copy(flat.value()));
            }
            txn.commit(store.appliedIndex());
        }
    }

    private static void delete(StorageBackend store, Predicate<String> names) {
        try (WriteTxn txn = store.begin()) {
            all(txn).keySet().stream()
                    .filter(names)
                    .forEach(name -> txn.delete(Tables.META, name.getBytes(ISO_8859_1)));
            txn.commit(store.appliedIndex());
        }
        store.sync();
    }

    private static Map<String, String> all(ReadView state) {
        Map<String, String> all = new TreeMap<>();
        try (Cursor rows = state.cursor(Tables.META, null, null)) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                all.put(
                        new String(Keys.copy(rows.key()), ISO_8859_1),
                        HexFormat.of().formatHex(Keys.copy(rows.value())));
            }
        }
        return all;
    }
}
