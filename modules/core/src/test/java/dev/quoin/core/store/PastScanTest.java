package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists at a past revision among many deleted keys. */
class PastScanTest {
    private static final KeyRange QUEUE = KeyRange.ofPrefix("queue/".getBytes(UTF_8));

    private final ObservedBackend backend = new ObservedBackend();
    private final Store store = Store.open(backend);

    /** The keys and their last revisions. */
    private final NavigableMap<String, Long> model = new TreeMap<>();

    private long index;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recentRevisionDoesNotPassEveryDeletedKey(boolean descending) {
        for (int i = 0; i < 10_000; i++) {
            put(key(i));
            if (i % 1000 != 500) {
                delete(key(i));
            }
        }
        long revision = store.revision();
        NavigableMap<String, Long> expected = new TreeMap<>(model);
        put(key(500));
        delete(key(5500));
        put(key(7000));
        put(key(9500));

        long before = backend.reads();
        requireList(revision, expected, descending);
        assertThat(backend.reads() - before).isLessThan(2000);
    }

    /** The later keys would exceed the memory for changed keys, but none of them existed at the revision. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterShortLivedKeysDoNotMakeAListPassEveryDeletedKey(boolean descending) {
        put(key(15_000) + "/kept");
        put(key(20_000) + "/deleted");
        churn(0, 30_000);
        long revision = store.revision();
        NavigableMap<String, Long> expected = new TreeMap<>(model);
        churn(30_000, 32_000);
        delete(key(20_000) + "/deleted");

        long before = backend.reads();
        requireList(revision, expected, descending);
        assertThat(backend.reads() - before).isLessThan(15_000);
    }

    @Test
    void oneLargeRevisionDoesNotMakeAListPassEveryDeletedKey() {
        put(key(15_000) + "/kept");
        churn(0, 30_000);
        long revision = store.revision();
        NavigableMap<String, Long> expected = new TreeMap<>(model);
        StoreTxn large = store.begin();
        for (int i = 0; i < 4000; i++) {
            large.put(Keys.ofLong(i), Keys.EMPTY, 0, 0, 0);
        }
        commit(large);
        for (int i = 0; i < 100; i++) {
            put("other");
        }

        long before = backend.reads();
        requireList(revision, expected, false);
        assertThat(backend.reads() - before).isLessThan(15_000);
    }

    @Test
    void fewDeletedKeysDoNotMakeAListReadALongLog() {
        put(key(1000));
        churn(0, 1000);
        long revision = store.revision();
        NavigableMap<String, Long> expected = new TreeMap<>(model);
        for (int i = 0; i < 10_000; i++) {
            put("other");
        }

        long before = backend.takenValues();
        requireList(revision, expected, false);
        assertThat(backend.takenValues() - before).isLessThan(500);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyRevisionHasItsKeys(boolean descending) {
        Random random = new Random(descending ? 1 : 2);
        Map<Long, NavigableMap<String, Long>> states = new TreeMap<>();
        for (int step = 0; step < 12_000; step++) {
            // A few keys have many versions, and zero bytes are escaped in the history.
            String key = key(random.nextInt(5) == 0 ? 100 * random.nextInt(30) : random.nextInt(3000))
                    + "\0".repeat(random.nextInt(2));
            put(random.nextInt(10) == 0 ? "other" : key);
            if (random.nextInt(5) > 0) {
                delete(key);
            }
            if (step % 1000 == 0 || step > 11_400 && step % 7 == 0) {
                states.put(store.revision(), new TreeMap<>(model.tailMap("queue/", true)));
            }
        }
        states.forEach((revision, keys) -> requireList(revision, keys, descending));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changedKeysThatExceedTheirMemoryAreListed(boolean descending) {
        for (int i = 0; i < 2000; i++) {
            put(key(i));
            delete(key(i));
        }
        List<String> longKeys = new ArrayList<>();
        for (int i = 0; i < 2000; i += 50) {
            longKeys.add(key(i) + "x".repeat(8000));
        }
        longKeys.forEach(this::put);
        long revision = store.revision();
        NavigableMap<String, Long> expected = new TreeMap<>(model);
        longKeys.forEach(this::delete);
        requireList(revision, expected, descending);
    }

    /** An etcd member can log such a transaction. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keyThatALaterRevisionDeletedAndPutIsListed(boolean descending) {
        put(key(1));
        put(key(2));
        long revision = store.revision();
        NavigableMap<String, Long> expected = new TreeMap<>(model);
        StoreTxn txn = store.begin();
        txn.delete(key(1).getBytes(UTF_8));
        txn.put(key(1).getBytes(UTF_8), Keys.EMPTY, 0, 0, 0);
        commit(txn);
        put(key(3));
        requireList(revision, expected, descending);
    }

    private void requireList(long revision, NavigableMap<String, Long> expected, boolean descending) {
        List<Map.Entry<String, Long>> listed = new ArrayList<>();
        try (StoreView view = store.openView();
                KeyScan scan = view.scan(QUEUE, revision, descending, false)) {
            while (scan.next()) {
                KvRecord fields = new KvRecord().read(scan.record());
                listed.add(Map.entry(new String(fields.key(), UTF_8), fields.modRevision()));
            }
        }
        assertThat(listed)
                .as("revision %d", revision)
                .isEqualTo(List.copyOf((descending ? expected.descendingMap() : expected).entrySet()));
    }

    private void churn(int first, int end) {
        for (int i = first; i < end; i++) {
            put(key(i));
            delete(key(i));
        }
    }

    private void put(String key) {
        StoreTxn txn = store.begin();
        txn.put(key.getBytes(UTF_8), Keys.EMPTY, 0, 0, 0);
        commit(txn);
        model.put(key, store.revision());
    }

    private void delete(String key) {
        StoreTxn txn = store.begin();
        txn.delete(key.getBytes(UTF_8));
        commit(txn);
        model.remove(key);
    }

    private void commit(StoreTxn txn) {
        txn.endRequest();
        store.commit(txn, ++index);
    }

    private static String key(int number) {
        return "queue/%05d".formatted(number);
    }
}
