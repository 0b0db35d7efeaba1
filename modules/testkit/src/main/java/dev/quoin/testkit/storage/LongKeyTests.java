package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests keys that share long prefixes. Engines with a small key limit have to split such keys. */
@Rule("Keys that share a long prefix must stay distinct and in order.")
public interface LongKeyTests extends StorageFixture {
    /** Compares random puts, deletions, lookups and cursor movements with a sorted map. */
    @Test
    default void keysWithLongCommonPrefixesKeepTheirOrder() {
        Random random = new Random(7);
        NavigableMap<String, String> model = new TreeMap<>();
        try (StorageBackend backend = open()) {
            for (int index = 1; index <= 12; index++) {
                try (WriteTxn txn = backend.begin()) {
                    for (int i = 0; i < 150; i++) {
                        String key = randomKey(random);
                        if (random.nextInt(12) < index) {
                            key = Objects.requireNonNullElse(model.ceilingKey(key), key);
                            model.remove(key);
                            txn.delete(ONE, Records.bytes(key));
                        } else {
                            model.put(key, index + "/" + i);
                            Records.put(txn, ONE, key, index + "/" + i);
                            Records.put(txn, TWO, key, "other table");
                        }
                    }
                    txn.commit(index);
                }
                backend.sync();
                compare(backend, model, random);
            }
        }
    }

    private static void compare(StorageBackend backend, NavigableMap<String, String> model, Random random) {
        try (ReadView view = backend.openView();
                Cursor cursor = view.cursor(ONE, null, null)) {
            assertThat(Records.all(view, ONE)).isEqualTo(model);
            assertThat(Records.at(cursor.last(), cursor)).isEqualTo(text(model.lastEntry()));
            for (int i = 0; i < 100; i++) {
                String key = randomKey(random);
                assertThat(Records.get(view, ONE, key)).isEqualTo(model.get(key));
                boolean on = cursor.seek(Records.bytes(key));
                assertThat(Records.at(on, cursor)).isEqualTo(text(model.ceilingEntry(key)));
                if (on) {
                    assertThat(Records.at(cursor.previous(), cursor)).isEqualTo(text(model.lowerEntry(key)));
                }
                assertThat(Records.at(cursor.seekBefore(Records.bytes(key)), cursor))
                        .isEqualTo(text(model.lowerEntry(key)));
            }
        }
    }

    private static @Nullable String text(Map.@Nullable Entry<String, String> record) {
        return record == null ? null : record.getKey() + "=" + record.getValue();
    }

    /** Returns a run of one byte with a short random tail. Many lengths are near those at which LMDB splits keys. */
    private static String randomKey(Random random) {
        String alphabet = "\0k\u00ff";
        int run = random.nextBoolean() ? 498 + 478 * random.nextInt(4) + random.nextInt(3) : 1 + random.nextInt(2_500);
        StringBuilder key = new StringBuilder().repeat(alphabet.charAt(random.nextInt(3)), run);
        for (int i = random.nextInt(4); i > 0; i--) {
            key.append(alphabet.charAt(random.nextInt(3)));
        }
        return key.repeat('t', random.nextInt(4) == 0 ? 1_000 : 0).toString();
    }
}
