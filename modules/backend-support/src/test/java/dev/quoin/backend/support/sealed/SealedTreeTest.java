package dev.quoin.backend.support.sealed;

import static dev.quoin.testkit.storage.StorageFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.Records;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the tree with a map across thousands of changes that split, merge and empty its pages. */
@Tag("full")
class SealedTreeTest {
    private final SealedFixture sealed = new SealedFixture();

    @TempDir
    private Path directory;

    @Test
    void matchesReferenceMapAfterRandomWrites() {
        for (int seed = 0; seed < 8; seed++) {
            Random random = new Random(seed);
            Path store = directory.resolve("s" + seed);
            assertThat(store.toFile().mkdir()).isTrue();
            NavigableMap<String, String> expected = new TreeMap<>();
            for (int life = 0; life < 4; life++) {
                try (StorageBackend backend = sealed.open(store, "a")) {
                    for (int flush = 0; flush < 8; flush++) {
                        change(backend, random, expected);
                        backend.sync();
                    }
                    assertThat(Records.all(backend, ONE)).as("seed %d", seed).isEqualTo(expected);
                }
            }
        }
    }

    /** Commits random puts and deletes, in a ratio that varies per call. Some keys are longer than a page. */
    private static void change(StorageBackend backend, Random random, NavigableMap<String, String> expected) {
        int deletesOfTen = random.nextInt(11);
        try (WriteTxn txn = backend.begin()) {
            for (int i = random.nextInt(2000); i >= 0; i--) {
                String key = "k" + random.nextInt(5000);
                if (random.nextInt(50) == 0) {
                    key = key.repeat(2000);
                }
                if (random.nextInt(10) < deletesOfTen) {
                    txn.delete(ONE, Records.bytes(key));
                    expected.remove(key);
                } else {
                    String value = "v".repeat(random.nextInt(random.nextInt(30) == 0 ? 3000 : 60));
                    Records.put(txn, ONE, key, value);
                    expected.put(key, value);
                }
            }
            txn.commit(backend.appliedIndex() + 1);
        }
    }

    /** Deleted records leak no pages, even if a view was open during the deletion. */
    @Test
    void deletesUnreferencedPages() {
        try (StorageBackend backend = sealed.open(directory, "a")) {
            long index = 0;
            for (int round = 0; round < 4; round++) {
                try (WriteTxn txn = backend.begin()) {
                    for (int i = 0; i < 1500; i++) {
                        Records.put(txn, ONE, "k" + i, "v".repeat(i % 2000));
                    }
                    txn.commit(++index);
                }
                backend.sync();
                try (ReadView view = backend.openView()) {
                    NavigableMap<String, String> before = Records.all(view, ONE);
                    try (WriteTxn txn = backend.begin()) {
                        for (int i = 0; i < 1500; i++) {
                            txn.delete(ONE, Records.bytes("k" + i));
                        }
                        txn.commit(++index);
                    }
                    backend.sync();
                    Records.commit(backend, ++index, ONE, "last", "one");
                    backend.sync();
                    assertThat(Records.all(view, ONE)).isEqualTo(before).hasSize(round == 0 ? 1500 : 1501);
                }
            }
            Records.commit(backend, ++index, ONE, "last", "two");
        }
        try (StorageBackend inner = sealed.openInner(directory)) {
            assertThat(Records.all(inner, Layout.PAGES)).hasSizeLessThan(5);
        }
    }
}
