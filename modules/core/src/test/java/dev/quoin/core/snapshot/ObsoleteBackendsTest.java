package dev.quoin.core.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.testkit.host.SimHost;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A backend whose data is no longer needed may fail its last sync, because the volume is full. */
class ObsoleteBackendsTest {
    private final SimHost host = SimHost.alone(1);
    private final List<String> events = new ArrayList<>();

    @Test
    void removesReplacedBackendAndKeepsRunning() {
        ReplaceableBackend backend = openWithFailingClose("old");
        backend.replace(backend.home().stage());

        host.simulation().runFor(Duration.ofMinutes(1));

        assertThat(host.fatalReason()).isNull();
        assertThat(events).containsExactly("closed old", "removed old");
    }

    @Test
    void closesCurrentBackendAfterReplacedBackend() {
        ReplaceableBackend backend = openWithFailingClose("old");
        backend.replace(backend.home().stage());

        backend.close();

        assertThat(events).containsExactly("closed old", "closed new");
    }

    @Test
    void removesBackendOfAbortedSnapshot() {
        SnapshotMeta meta = new SnapshotMeta(1, 1, Membership.empty());

        new IncomingSnapshot(meta, openWithFailingClose("new"), Runnable::run, () -> {}).abort();

        assertThat(events).containsExactly("closed new", "removed new");
    }

    private ReplaceableBackend openWithFailingClose(String failing) {
        return new ReplaceableBackend(host, new Home(backend("old", failing), backend("new", failing)));
    }

    /** Returns a backend that can only be closed. As the SPI requires, only the first call has an effect. */
    private StorageBackend backend(String name, String failing) {
        return (StorageBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StorageBackend.class}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("close");
                    if (!events.contains("closed " + name)) {
                        events.add("closed " + name);
                        if (name.equals(failing)) {
                            throw new StorageException(StorageException.Kind.FULL, name + ": No space left on device");
                        }
                    }
                    return null;
                });
    }

    private final class Home implements BackendHome, BackendHome.Staged {
        private final StorageBackend old;
        private final StorageBackend staged;

        Home(StorageBackend old, StorageBackend staged) {
            this.old = old;
            this.staged = staged;
        }

        @Override
        public StorageBackend open() {
            return old;
        }

        @Override
        public Staged stage() {
            return this;
        }

        @Override
        public void forget(StorageBackend replaced) {
            events.add("removed old");
        }

        @Override
        public StorageBackend backend() {
            return staged;
        }

        @Override
        public void promote() {}

        @Override
        public void discard() {
            staged.close();
            events.add("removed new");
        }
    }
}
