package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.BulkLoad;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Tests {@link BulkLoad}, if the backend offers it. */
@Rule("Loaded records must behave like committed ones, and survive a restart.")
public interface BulkLoadTests extends StorageFixture {
    /** Loaded records behave like committed ones, and survive a restart. */
    @Test
    default void bulkLoadFillsTablesDurably() {
        Map<String, String> expected = new TreeMap<>(Map.of("\0", "", "\u00ff".repeat(65_535), "long"));
        for (int i = 0; i < 2_000; i++) {
            expected.put("k" + i, ("v" + i).repeat(i % 700));
        }
        try (StorageBackend backend = open()) {
            assertThat(Records.all(backend, ONE)).isEmpty();
            try (BulkLoad load = beginLoad(backend)) {
                expected.forEach((key, value) -> {
                    load.append(ONE, Records.bytes(key), Records.bytes(value));
                    load.append(TWO, Records.bytes(key), Records.bytes(value));
                });
                load.finish();
            }
            assertThat(Records.all(backend, ONE)).isEqualTo(expected);
            assertThat(backend.appliedIndex()).isZero();
            try (WriteTxn txn = backend.begin()) {
                Records.put(txn, ONE, "k1", "new");
                txn.delete(ONE, Records.bytes("k2"));
                txn.commit(1);
            }
        }
        try (StorageBackend backend = open()) {
            assertThat(Records.all(backend, TWO)).isEqualTo(expected);
            expected.put("k1", "new");
            expected.remove("k2");
            assertThat(Records.all(backend, ONE)).isEqualTo(expected);
        }
    }

    /** A key that is out of order is refused. An unfinished load leaves an empty, usable store. */
    @Test
    @Rule("A bulk load must refuse keys that are out of order, and leave no records unless it finishes.")
    default void unfinishedBulkLoadLeavesNoRecords() {
        try (StorageBackend backend = open()) {
            try (BulkLoad load = beginLoad(backend)) {
                load.append(ONE, Records.bytes("b"), new byte[1]);
                for (String key : List.of("a", "b")) {
                    assertThatThrownBy(() -> load.append(ONE, Records.bytes(key), new byte[1]))
                            .isInstanceOf(IllegalArgumentException.class);
                }
            }
            Records.commit(backend, 1, ONE, "k", "v");
            assertThat(Records.all(backend, ONE)).containsOnlyKeys("k");
        }
    }

    /** A sorter orders keys as unsigned bytes, even while it feeds another sorter. */
    @Test
    @Rule("A sorter must return every record, in unsigned key order.")
    default void sorterReturnsEveryRecordInOrder() {
        Random random = new Random(1);
        Map<String, Integer> sizes = new HashMap<>(Map.of("x".repeat(128 << 10), 0, "large", 2 << 20));
        for (int i = 0; i < 20_000; i++) {
            sizes.put((char) random.nextInt(256) + "k" + i, random.nextInt(4_000));
        }
        List<Map.Entry<String, Integer>> sorted = new ArrayList<>();
        try (StorageBackend backend = open();
                BulkLoad load = beginLoad(backend);
                BulkLoad.Sorter empty = load.newSorter();
                BulkLoad.Sorter first = load.newSorter();
                BulkLoad.Sorter second = load.newSorter()) {
            byte[][] values = new byte[4_000][];
            Arrays.setAll(values, byte[]::new);
            sizes.forEach(
                    (key, size) -> first.add(Records.bytes(key), size < values.length ? values[size] : new byte[size]));
            empty.drain(second::add);
            first.drain(second::add);
            second.drain(
                    (key, value) -> sorted.add(Map.entry(new String(key, StandardCharsets.ISO_8859_1), value.length)));
        }
        assertThat(sorted).isEqualTo(new ArrayList<>(new TreeMap<>(sizes).entrySet()));
    }

    private BulkLoad beginLoad(StorageBackend backend) {
        Optional<BulkLoad> load = backend.bulkLoad();
        Assumptions.assumeTrue(load.isPresent(), "the backend does not offer bulk loads");
        assertThat(provider().capabilities()).contains(StorageCapability.BULK_LOAD);
        return load.orElseThrow();
    }
}
