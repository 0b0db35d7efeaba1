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
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the accounting and deletion of pages that are no longer part of the current state. */
class FreedPagesTest {
    private static final int PAGES = 20_000;
    private static final int MAX_DELETIONS = 10_000;

    private final SealedFixture sealed = new SealedFixture();
    private int mostDeletions;
    private int commitsUntilFailure = -1;

    @TempDir
    private Path directory;

    @BeforeEach
    void createDirectory() throws Exception {
        Files.createDirectory(directory.resolve(SealedBackendProvider.FOLDER));
    }

    @Test
    void pagesThatOnlyAViewNeedsAreNotInUse() {
        try (StorageBackend backend = open()) {
            overwrite(backend, 1);
            long live = backend.stats().inUseBytes();
            try (ReadView view = backend.openView()) {
                overwrite(backend, 4);
                assertThat(backend.stats().inUseBytes()).isBetween(live / 2, live * 3 / 2);
                assertThat(Records.all(view, ONE)).hasSize(1000);
            }
        }
    }

    @Test
    void deletesRetainedPagesInBoundedTransactions() {
        try (StorageBackend backend = open()) {
            retainPages(backend);
            overwrite(backend, 1);
        }
        assertThat(mostDeletions).isLessThan(MAX_DELETIONS);
        assertPagesAtMost(2100);
    }

    @Test
    void resumesInterruptedDeletionAfterRestart() {
        try (StorageBackend backend = open()) {
            retainPages(backend);
        }
        try (StorageBackend backend = open()) {
            commitsUntilFailure = 1;
            assertThatThrownBy(() -> overwrite(backend, 1)).hasMessageContaining("injected");
        }
        try (StorageBackend backend = open()) {
            assertThat(Records.all(backend, ONE)).hasSize(1000);
            overwrite(backend, 1);
        }
        assertThat(mostDeletions).isLessThan(MAX_DELETIONS);
        assertPagesAtMost(2100);
    }

    @Test
    void deletesOrphanPagesInBoundedTransactions() {
        open().close();
        try (StorageBackend inner = sealed.openInner(directory);
                WriteTxn txn = inner.begin()) {
            for (int i = 0; i < PAGES; i++) {
                txn.put(Layout.PAGES, Pages.key(100 + i), new byte[1]);
            }
            txn.commit(0);
        }
        open().close();
        assertThat(mostDeletions).isLessThan(MAX_DELETIONS);
        assertPagesAtMost(0);
    }

    private void assertPagesAtMost(int pages) {
        try (StorageBackend inner = sealed.openInner(directory)) {
            assertThat(Records.all(inner, Layout.PAGES).size()).isLessThanOrEqualTo(pages);
        }
    }

    private static void retainPages(StorageBackend backend) {
        try (ReadView _ = backend.openView()) {
            overwrite(backend, PAGES / 1000);
        }
    }

    /** Overwrites 1,000 values, each of which has its own page, and syncs after each round. */
    private static void overwrite(StorageBackend backend, int rounds) {
        for (int round = 0; round < rounds; round++) {
            try (WriteTxn txn = backend.begin()) {
                for (int i = 0; i < 1000; i++) {
                    txn.put(ONE, Records.bytes("k" + i), new byte[1100]);
                }
                txn.commit(backend.appliedIndex() + 1);
            }
            backend.sync();
        }
    }

    /** Opens the store on a backend whose transactions are observed. */
    private StorageBackend open() {
        StorageBackend real = sealed.openInner(directory);
        StorageBackend inner = proxy(
                StorageBackend.class,
                (_, method, arguments) ->
                        method.getName().equals("begin") ? observed(real.begin()) : method.invoke(real, arguments));
        Opened opened =
                Opened.of(directory, inner, List.of(ONE.name()), SealedFixture.sealing("a"), "this test", false);
        return new LayeredBackend("test", new SealedStore(directory, inner, opened, false), 1, 8 << 20);
    }

    private WriteTxn observed(WriteTxn txn) {
        int[] deletions = new int[1];
        return proxy(WriteTxn.class, (_, method, arguments) -> {
            if (method.getName().equals("delete")) {
                mostDeletions = Math.max(mostDeletions, ++deletions[0]);
            } else if (method.getName().equals("commit") && commitsUntilFailure-- == 0) {
                throw new StorageException(StorageException.Kind.IO, "injected");
            }
            return method.invoke(txn, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
