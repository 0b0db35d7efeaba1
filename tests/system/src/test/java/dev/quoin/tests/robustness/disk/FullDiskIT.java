package dev.quoin.tests.robustness.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a member survives a completely full volume. It raises NOSPACE, serves reads and deletes, can restart, and
 * accepts writes again when space is freed. Only root can create the volume.
 *
 * <p>{@code -Dquoin.full.rounds=2 -Dquoin.full.backends=rocksdb,lmdb,mapdb -Dquoin.full.places=both,store,log,sealed}
 * fills the volume twice for each backend and layout.
 */
class FullDiskIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final int MEGABYTES = Integer.getInteger("quoin.full.megabytes", 300);
    private static final int ROUNDS = Integer.getInteger("quoin.full.rounds", 1);
    private static final int VALUE_BYTES = Integer.getInteger("quoin.full.value", 16 << 10);
    private static final List<String> BACKENDS =
            List.of(System.getProperty("quoin.full.backends", "rocksdb").split(","));
    private static final List<String> LAYOUTS =
            List.of(System.getProperty("quoin.full.places", "both").split(","));
    private static final int DELETED = 50;

    /** More puts than fit on the volume. */
    private static final int PUTS = MEGABYTES * (1 << 20) / VALUE_BYTES * 2;

    @TempDir
    Path directory;

    private final Ledger ledger = new Ledger(VALUE_BYTES);

    static Stream<String> cases() {
        return BACKENDS.stream().flatMap(backend -> LAYOUTS.stream().map(layout -> backend + " " + layout));
    }

    /**
     * The parameter is a backend name followed by a layout. The layout selects which data is on the small volume:
     * {@code store}, {@code log} or {@code both}. A fourth layout, {@code sealed}, is the same as {@code both} but
     * enables encryption.
     */
    @ParameterizedTest
    @MethodSource("cases")
    void recoversFromFullVolume(String backendAndLayout) {
        Optional<SmallDisk> mounted = SmallDisk.mount(directory.resolve("disk"), MEGABYTES);
        Assumptions.assumeTrue(mounted.isPresent(), SmallDisk.NOT_ALLOWED);
        try (SmallDisk disk = mounted.get()) {
            NodeSpec spec = spec(disk.directory(), backendAndLayout.split(" "));
            for (int round = 0; round < ROUNDS; round++) {
                if (backendAndLayout.endsWith("log")) {
                    fillLog(spec);
                } else {
                    fillByPuts(spec);
                }
                disk.takeAll();
                assertRunsOnFullVolume(spec);
                disk.free();
                deleteUntilWritable(spec);
            }
        }
    }

    /** Reaching the backend's size limit must behave like a full volume. */
    @Test
    void recoversFromBackendSizeLimit() {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .flag("--backend", "lmdb")
                .flag("--lmdb-max-size", "32MiB");
        fillByPuts(spec);
        deleteUntilWritable(spec);
        fillByPuts(spec);
        deleteUntilWritable(spec.flag("--lmdb-max-size", "1GiB"));
    }

    private NodeSpec spec(Path small, String... backendAndLayout) {
        String layout = backendAndLayout[1];
        NodeSpec spec = NodeSpec.of(
                        ServerProgram.underTest(), (layout.equals("log") ? directory : small).resolve("data"))
                .flag("--backend", backendAndLayout[0]);
        if (layout.equals("log") || layout.equals("store")) {
            spec.flag(
                    "--wal-dir",
                    (layout.equals("log") ? small : directory).resolve("log").toString());
        }
        if (layout.equals("sealed")) {
            spec.flag("--encryption-key-file", keys().toString());
        }
        return spec;
    }

    private Path keys() {
        try {
            return Files.writeString(directory.resolve("keys"), "k1 " + "A".repeat(43) + "=\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void fillByPuts(NodeSpec spec) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            Throwable refusal = ledger.putUntilRefused(client, PUTS);
            assertThat(refusal).hasMessageContaining("etcdserver: mvcc: database space exceeded");
            node.log().awaitLine(line -> line.contains("raising the NOSPACE alarm"), TIMEOUT, "the reason");
            // One flush of LMDB can exceed the whole reserve. Then the log has its error instead of the free space.
            node.log()
                    .awaitLine(
                            line -> line.contains("bytes are free, and the reserve")
                                    || line.contains("(raise --lmdb-max-size)"),
                            TIMEOUT,
                            "the limit");
            ledger.check(client);
            System.out.println("full with " + ledger.size() + " keys of " + VALUE_BYTES + " bytes");
            terminate(node);
        }
    }

    /**
     * Puts keys for the layout in which only the log is on the small volume. The puts cannot fill that volume, because
     * the log is trimmed once the store has the entries.
     */
    private void fillLog(NodeSpec spec) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            assertThat(ledger.put(client, PUTS / 8)).isNull();
            System.out.println(ledger.size() + " keys of " + VALUE_BYTES + " bytes went through the log");
            terminate(node);
        }
    }

    private void assertRunsOnFullVolume(NodeSpec spec) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            ledger.check(client);
            ledger.delete(client, DELETED);
            node.kill();
        }
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            ledger.check(client);
            ledger.delete(client, DELETED);
            terminate(node);
        }
    }

    private void deleteUntilWritable(NodeSpec spec) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            ledger.empty(client);
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (alarms(client) > 0) {
                assertThat(System.nanoTime())
                        .as("the NOSPACE alarm is still active\n" + node.logTail())
                        .isLessThan(deadline);
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
            assertThat(ledger.put(client, DELETED)).isNull();
            ledger.check(client);
            terminate(node);
        }
    }

    private static void terminate(Node node) {
        assertThat(node.isAlive()).as(node.logTail()).isTrue();
        assertThat(node.terminate()).as(node.logTail()).isIn(0, 143);
    }

    private static int alarms(ApiClient client) {
        return client.call(
                        EtcdMethods.MAINTENANCE_ALARM,
                        AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE).build(),
                        AlarmResponse.class)
                .getAlarmsCount();
    }
}
