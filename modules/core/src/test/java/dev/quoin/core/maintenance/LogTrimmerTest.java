package dev.quoin.core.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A store without new entries is synced only if its backend asks for that, or after a compaction. */
class LogTrimmerTest {
    private final SimHost host = SimHost.alone(1);
    private boolean wantsSync;
    private int syncs;

    @Test
    void syncsAnIdleStoreOnceWhenItsBackendAsks() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        try (StorageBackend memory = provider.open(
                        provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL));
                LogTrimmer trimmer =
                        new LogTrimmer(host, asking(memory), new LaggingLog(host), () -> 0, StoreOptions.DEFAULT)) {
            trimmer.start();
            host.simulation().runFor(Duration.ofMinutes(2));
            assertThat(syncs).isZero();

            wantsSync = true;
            host.simulation().runFor(Duration.ofSeconds(5));
            assertThat(syncs).isEqualTo(1);
        }
    }

    @Test
    void compactionsCauseAtMostOneSyncPerPause() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        try (StorageBackend memory = provider.open(
                        provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL));
                LogTrimmer trimmer =
                        new LogTrimmer(host, asking(memory), new LaggingLog(host), () -> 0, StoreOptions.DEFAULT)) {
            List<Integer> syncsAtTheEnd = new ArrayList<>();
            for (int millis : new int[] {10, 5000, 10}) {
                trimmer.syncAfterCompaction(() -> syncsAtTheEnd.add(syncs));
                host.simulation().runFor(Duration.ofMillis(millis));
            }
            assertThat(syncsAtTheEnd).containsExactly(1, 1, 2);
        }
    }

    private StorageBackend asking(StorageBackend target) {
        Class<?>[] types = {StorageBackend.class};
        return (StorageBackend) Proxy.newProxyInstance(types[0].getClassLoader(), types, (_, method, args) -> {
            if (method.getName().equals("sync")) {
                syncs++;
                wantsSync = false;
            }
            return method.getName().equals("wantsSync") ? wantsSync : method.invoke(target, args);
        });
    }
}
