package dev.quoin.backend.support.sealed;

import static dev.quoin.testkit.storage.StorageFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.backend.support.layered.LayeredBackend;
import dev.quoin.testkit.storage.Records;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a layered backend with a map, while keys are overwritten and deleted between flushes that fail. */
class FailedFlushTest {
    private static final int KEYS = 8;
    private static final int STEPS = 300;

    private final SealedFixture sealed = new SealedFixture();
    private final Map<String, String> model = new TreeMap<>();

    /** The name of the underlying backend's method that reports a full disk, or empty if none does. */
    private String failing = "";

    @TempDir
    private Path directory;

    /** A flush fails either before it has written anything, or after its writes have become visible. */
    @ParameterizedTest
    @ValueSource(strings = {"begin", "sync"})
    void keepsLatestWritesAcrossFailedFlushes(String method) throws IOException {
        Files.createDirectory(directory.resolve(SealedBackendProvider.FOLDER));
        Random random = new Random(1);
        try (StorageBackend backend = open()) {
            for (int index = 1; index <= STEPS; index++) {
                write(backend, random, index);
                try (ReadView earlier = backend.openView()) {
                    int action = index == STEPS ? 0 : random.nextInt(6);
                    if (action == 0) {
                        assertThat(backend.sync()).isEqualTo(index);
                    } else if (action <= 3) {
                        failSync(backend, method);
                    }
                    assertMatchesModel(earlier, index);
                }
                try (ReadView later = backend.openView()) {
                    assertMatchesModel(later, index);
                }
            }
        }
        sealed.crash();
        try (StorageBackend reopened = open();
                ReadView view = reopened.openView()) {
            assertMatchesModel(view, STEPS);
        }
    }

    private void write(StorageBackend backend, Random random, int index) {
        String key = "k" + random.nextInt(KEYS);
        try (WriteTxn txn = backend.begin()) {
            if (random.nextInt(3) == 0) {
                txn.delete(ONE, Records.bytes(key));
                model.remove(key);
            } else {
                Records.put(txn, ONE, key, "v" + index);
                model.put(key, "v" + index);
            }
            txn.commit(index);
        }
    }

    private void failSync(StorageBackend backend, String method) {
        long durable = backend.durableIndex();
        failing = method;
        assertThatThrownBy(backend::sync)
                .isInstanceOfSatisfying(
                        StorageException.class, e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.FULL));
        failing = "";
        assertThat(backend.durableIndex()).isEqualTo(durable);
    }

    private void assertMatchesModel(ReadView view, int index) {
        assertThat(Records.all(view, ONE)).as("at index %d", index).isEqualTo(model);
        for (int i = 0; i < KEYS; i++) {
            assertThat(Records.get(view, ONE, "k" + i))
                    .as("k%d at index %d", i, index)
                    .isEqualTo(model.get("k" + i));
        }
    }

    private StorageBackend open() {
        StorageBackend real = sealed.openInner(directory);
        StorageBackend inner = (StorageBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StorageBackend.class}, (_, method, arguments) -> {
                    if (method.getName().equals(failing)) {
                        throw new StorageException(StorageException.Kind.FULL, "No space left on device");
                    }
                    return method.invoke(real, arguments);
                });
        Opened opened =
                Opened.of(directory, inner, List.of(ONE.name()), SealedFixture.sealing("a"), "this test", false);
        return new LayeredBackend("test", new SealedStore(directory, inner, opened, false), 1, 8 << 20);
    }
}
