package dev.quoin.tests.simulated.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.maintenance.Defragmenter;
import dev.quoin.node.Node;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DefragmentResponse;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import dev.quoin.tests.simulated.fixture.WatchedBackend;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a defragmentation request gets its response only after the defragmentation has finished. */
class DefragmentationTest {
    private final SimHost host = SimHost.alone(1);
    private final Agent loop = host.startAgent("loop", 16, () -> {});
    private final StorageBackend backend = new WatchedBackend(open(), () -> {}, () -> reclaims(), () -> {});
    private boolean isHashing;
    private final Defragmenter defragmenter = new Defragmenter(host, backend, () -> isHashing);
    private Runnable during = () -> {};
    private int turns;

    @AfterEach
    void close() {
        defragmenter.close();
        backend.close();
    }

    @Test
    void waitingRequestsShareNextRun() {
        RecordedCall first = query();
        RecordedCall beside = query();
        RecordedCall[] late = new RecordedCall[2];
        during = () -> {
            if (turns == 1) {
                assertThat(first.status()).isNull();
                late[0] = query();
                late[1] = query();
            } else {
                assertThat(beside.status()).isEqualTo(StatusCode.OK);
            }
            assertThat(late).allSatisfy(call -> assertThat(call.status()).isNull());
        };
        host.simulation().runUntilIdle();
        assertThat(turns).isEqualTo(2);
        assertThat(late).allSatisfy(call -> assertThat(call.status()).isEqualTo(StatusCode.OK));
    }

    @Test
    void waitsForTheHashOfACompaction() {
        isHashing = true;
        RecordedCall call = query();
        host.simulation().runFor(Duration.ofSeconds(1));
        assertThat(turns).isZero();
        isHashing = false;
        host.simulation().runFor(Duration.ofSeconds(1));
        assertThat(turns).isEqualTo(1);
        assertThat(call.status()).isEqualTo(StatusCode.OK);
    }

    @Test
    void reportsFullDisk() {
        during = () -> {
            throw new StorageException(StorageException.Kind.FULL, "data/000653.sst: No space left on device");
        };
        RecordedCall call = query();
        host.simulation().runUntilIdle();
        assertThat(call.status()).isEqualTo(StatusCode.UNKNOWN);
        assertThat(call.text()).isEqualTo("data/000653.sst: No space left on device");
    }

    private RecordedCall query() {
        RecordedCall call = new RecordedCall(EtcdMethods.MAINTENANCE_DEFRAGMENT.path(), loop::offer, Map.of());
        defragmenter.defragment(call, DefragmentResponse::getDefaultInstance);
        return call;
    }

    private void reclaims() {
        turns++;
        during.run();
    }

    private static StorageBackend open() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        return provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Node.tables()));
    }
}
