package dev.quoin.testkit.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The expected content of both tables. It generates commits and reads from a seed. Used by one thread. */
final class StoreModel {
    private static final List<Table> TABLES = List.of(StorageFixture.ONE, StorageFixture.TWO);

    /** Bytes that break signed comparisons, C strings, collations and text encodings. */
    private static final String ALPHABET = "\0" + "1Aa\u007f\u0080\u00ff";

    private final Random random;
    private final List<NavigableMap<String, String>> tables = List.of(new TreeMap<>(), new TreeMap<>());

    StoreModel(long seed) {
        random = new Random(seed);
    }

    StoreModel copy() {
        StoreModel copy = new StoreModel(random.nextLong());
        TABLES.forEach(table -> copy.rows(table).putAll(rows(table)));
        return copy;
    }

    private NavigableMap<String, String> rows(Table table) {
        return tables.get(table.ordinal());
    }

    private String text(int length) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return text.toString();
    }

    private String key(Table table) {
        String key = (random.nextInt(30) == 0 ? "a".repeat(1100) : "") + text(1 + random.nextInt(5));
        return random.nextInt(3) == 0 ? Objects.requireNonNullElse(rows(table).ceilingKey(key), key) : key;
    }

    /** Commits random writes. Some commits repeat the index, and some small ones only delete or use only one table. */
    void commit(StorageBackend backend, int writes) {
        int shape = writes < 20 ? random.nextInt(4) : -1;
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < writes; i++) {
                Table table = TABLES.get(shape == 0 || shape == 1 ? shape : random.nextInt(2));
                String key = key(table);
                if (shape == 2 || random.nextInt(4) == 0) {
                    rows(table).remove(key);
                    txn.delete(table, Records.bytes(key));
                } else {
                    String value = text(random.nextInt(8)).repeat(random.nextInt(50) == 0 ? 3000 : 1);
                    rows(table).put(key, value);
                    Records.put(txn, table, key, value);
                }
            }
            txn.commit(backend.appliedIndex() + random.nextInt(3));
        }
    }

    void check(ReadView view) {
        for (Table table : TABLES) {
            for (int i = 0; i < 40; i++) {
                String key = key(table);
                expect("get", Records.get(view, table, key), rows(table).get(key));
                byte[] array = view.getArray(table, Records.bytes(key));
                expect(
                        "getArray",
                        array == null ? null : new String(array, ISO_8859_1),
                        rows(table).get(key));
            }
            try (Cursor cursor = view.cursor(table, null, null)) {
                ModelCursor model = new ModelCursor(rows(table), null, null);
                expect("first", Records.at(cursor.first(), cursor), model.first());
                while (model.stands()) {
                    expect("next", Records.at(cursor.next(), cursor), model.next());
                }
            }
            for (int i = 0; i < 4; i++) {
                walk(view, table);
            }
        }
    }

    private void walk(ReadView view, Table table) {
        String from = random.nextBoolean() ? null : key(table);
        String to = random.nextBoolean() ? null : key(table);
        byte[] low = from == null ? null : Records.bytes(from);
        byte[] high = to == null ? null : Records.bytes(to);
        ModelCursor model = new ModelCursor(rows(table), from, to);
        try (Cursor cursor = random.nextBoolean() ? view.cursor(table, low, high) : view.sweep(table, low, high)) {
            for (int i = 0; i < 25; i++) {
                move(cursor, model, key(table));
            }
        }
    }

    private void move(Cursor cursor, ModelCursor model, String key) {
        int steps = 1 + random.nextInt(random.nextInt(8) == 0 ? 100 : 4);
        switch (random.nextInt(model.stands() ? 11 : 4)) {
            case 0 -> expect("first", Records.at(cursor.first(), cursor), model.first());
            case 1 -> expect("last", Records.at(cursor.last(), cursor), model.last());
            case 2 -> expect("seek", Records.at(cursor.seek(Records.bytes(key)), cursor), model.seek(key));
            case 3 ->
                expect("seekBefore", Records.at(cursor.seekBefore(Records.bytes(key)), cursor), model.seekBefore(key));
            case 4 -> scan(cursor, model, steps);
            case 5, 6, 7 -> {
                for (int i = 0; i < steps && model.stands(); i++) {
                    expect("next", Records.at(cursor.next(), cursor), model.next());
                }
            }
            default -> {
                for (int i = 0; i < steps && model.stands(); i++) {
                    expect("previous", Records.at(cursor.previous(), cursor), model.previous());
                }
            }
        }
    }

    private static void scan(Cursor cursor, ModelCursor model, int steps) {
        List<@Nullable String> values = new ArrayList<>();
        boolean on = cursor.nextValues(value -> values.add(Records.text(value.slice())) && values.size() < steps);
        String record = null;
        for (String value : values) {
            record = model.next();
            expect("nextValues", value, record == null ? null : record.substring(record.indexOf('=') + 1));
        }
        expect("the cursor after nextValues", Records.at(on, cursor), values.size() < steps ? model.next() : record);
    }

    private static void expect(String operation, @Nullable String actual, @Nullable String expected) {
        if (!Objects.equals(actual, expected)) {
            throw new AssertionError(
                    operation + " returned " + printable(actual) + " instead of " + printable(expected));
        }
    }

    private static String printable(@Nullable String text) {
        return text == null
                ? "nothing"
                : text.chars()
                        .limit(40)
                        .mapToObj(c -> c >= ' ' && c <= '~' ? Character.toString(c) : "\\x%02x".formatted(c))
                        .collect(Collectors.joining("", "\"", "\""));
    }
}
