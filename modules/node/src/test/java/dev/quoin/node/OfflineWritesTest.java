package dev.quoin.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.backup.restore.RestoredStore;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ImportMark;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.etcdformat.Restored;
import dev.quoin.core.snapshot.StoreCopy;
import dev.quoin.core.store.RevisionLoader;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.storage.Records;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the writes that no log covers: their store must be durable on return, even if it is never closed. */
class OfflineWritesTest {
    private final MemoryBackendProvider provider = new MemoryBackendProvider();

    static Stream<Named<ThrowingConsumer<StorageBackend>>> writes() {
        InitialMembers founders = new InitialMembers(Map.of("a", List.of("http://a:2380")), "token");
        return Stream.of(
                Named.of("history", new ClusterHistory(1, true, 0)::assignTo),
                Named.of("import mark", store -> ImportMark.write(store, 7)),
                Named.of("etcd's rules", StateRules::takeOver),
                Named.of("restored index", store -> Restored.seed(store, founders, false)),
                Named.of("restored backup", store -> new RestoredStore(store).finish(0)),
                Named.of("copy", store -> {
                    try (StorageBackend source = open(new MemoryBackendProvider())) {
                        Records.commit(source, 9, Tables.META, "copied", "row");
                        StoreCopy.copy(source, store, bytes -> {});
                    }
                }),
                Named.of("loaded revisions", store -> {
                    try (RevisionLoader loader = new RevisionLoader(store, 0)) {
                        loader.finish(new RevisionLoader.End(5, null, null, 9, 1));
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void survivesCrash(ThrowingConsumer<StorageBackend> write) throws Throwable {
        StorageBackend store = open(provider);
        Records.commit(store, 1, Tables.META, "earlier", "row");
        write.accept(store);
        List<?> written = state(store);

        provider.medium().crash();

        try (StorageBackend recovered = open(provider)) {
            assertThat(state(recovered)).isEqualTo(written);
        }
    }

    private static StorageBackend open(MemoryBackendProvider disk) {
        return disk.open(disk.configSpec().read(Map.of()), new StorageBackendContext(Path.of("/store"), Node.tables()));
    }

    private static List<?> state(StorageBackend store) {
        return List.of(
                store.appliedIndex(),
                Node.tables().stream().map(table -> Records.all(store, table)).toList());
    }
}
