package dev.quoin.backend.support.sealed;

import static dev.quoin.testkit.storage.StorageFixture.ONE;
import static dev.quoin.testkit.storage.StorageFixture.TWO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.testkit.storage.Records;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that all pages are re-encrypted online after a master key rotation. */
class RenewalTest {
    private final SealedFixture sealed = new SealedFixture();

    @TempDir
    private Path directory;

    private int keys() {
        try (StorageBackend inner = sealed.openInner(directory)) {
            String stored = Records.all(inner, Layout.STATE).get("keys");
            return StoreKeys.decode(directory, Records.bytes(stored), SealedFixture.sealing("b", "a"), "this test")
                    .eras()
                    .size();
        }
    }

    private static void fill(StorageBackend backend, String value) {
        for (int i = 0; i < 3000; i++) {
            Records.commit(backend, backend.appliedIndex() + 1, i % 2 == 0 ? ONE : TWO, "k" + i, value + i);
        }
        Records.commit(backend, backend.appliedIndex() + 1, ONE, "large", value.repeat(50_000));
    }

    /** The operator may remove the old master key as soon as the member has started with both. */
    @Test
    void needsNoOldMasterKeyAfterCrash() {
        try (StorageBackend backend = sealed.open(directory, "a")) {
            Records.commit(backend, 1, ONE, "key", "value");
        }
        List<String> tables = List.of(ONE.name(), TWO.name());
        // Crashes before the background renewal, whose syncs would make up for a missing one.
        Opened.of(directory, sealed.openInner(directory), tables, SealedFixture.sealing("b", "a"), "this test", false);
        sealed.crash();

        try (StorageBackend backend = sealed.open(directory, "b")) {
            assertThat(Records.all(backend, ONE)).containsEntry("key", "value");
        }
    }

    @Test
    void reencryptsAllPagesAndNeedsOldMasterKeyOnlyOnce() {
        NavigableMap<String, String> one;
        try (StorageBackend backend = sealed.open(directory, "a")) {
            fill(backend, "first");
            one = Records.all(backend, ONE);
        }
        assertThatThrownBy(() -> sealed.open(directory, "b"))
                .hasMessageContaining(directory.toString())
                .hasMessageContaining("by the key a");
        sealed.open(directory, "b", "a").close();
        int starts = 0;
        for (; keys() > 1; starts++) {
            try (StorageBackend backend = sealed.open(directory, "b")) {
                assertThat(Records.all(backend, ONE)).isEqualTo(one);
                Records.commit(backend, backend.appliedIndex() + 1, ONE, "written", "meanwhile");
                one.put("written", "meanwhile");
                backend.sync();
                // Give each run a little more time than the previous one.
                LockSupport.parkNanos(starts * 2_000_000L);
            }
        }
        try (StorageBackend backend = sealed.open(directory, "b")) {
            assertThat(Records.all(backend, ONE)).isEqualTo(one);
            assertThat(Records.all(backend, TWO)).hasSize(1500).containsEntry("k1", "first1");
        }
    }
}
