package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.MoveLeaderResponse;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Freezes the volume that holds the leader's data directory and log file. Meanwhile, a client reads and writes through
 * a follower. The frozen member's memtables are small, so that its store stalls too. Only root can create the volume.
 *
 * <p>{@code -Dquoin.frozen.backends=rocksdb,lmdb,mapdb} runs the test on each backend.
 */
@Tag("gate")
class FrozenVolumeIT {
    private static final String VALUE = "x".repeat(16 << 10);
    private static final String REASON = "writes to the log make no progress";

    @TempDir
    Path directory;

    private long longestPauseNanos;

    static Stream<String> backends() {
        return Stream.of(
                System.getProperty("quoin.frozen.backends", "rocksdb,lmdb").split(","));
    }

    @ParameterizedTest
    @MethodSource("backends")
    void anotherMemberLeadsAndTheFrozenOneCatchesUp(String backend) throws IOException {
        Optional<LoopVolume> mounted = LoopVolume.mount(directory.resolve("m0"), 1024);
        Assumptions.assumeTrue(mounted.isPresent(), LoopVolume.NOT_ALLOWED);
        try (LoopVolume volume = mounted.get();
                Members members = Members.initialMembers(directory, 3).each(spec -> spec.flag("--backend", backend))) {
            Member frozen = members.get(0);
            Path logFile = volume.directory().resolve("quoin.log");
            frozen.spec()
                    .flag("--data-dir", volume.directory().resolve("data").toString())
                    .flag("--" + backend + "-memtable-size", "1MiB")
                    .flag("--log-outputs", "stderr," + logFile);
            makeLeader(members.start(), frozen);
            long frozenId = frozen.id();
            long revision;
            try (MemberClient client = members.get(1).client()) {
                readAndWrite(client, 20);
                longestPauseNanos = 0;
                volume.freeze();
                revision = readAndWrite(client, 400);
                System.out.printf("%s: the longest pause took %d ms%n", backend, longestPauseNanos / 1_000_000);

                Eventually.until("another leader", () -> {
                    long leader = client.status().getLeader();
                    return leader != 0 && leader != frozenId;
                });
                assertThat(page(frozen, "/readyz")).contains(REASON);
                assertThat(page(frozen, "/livez")).contains("ok");
                assertThat(page(frozen, "/metrics")).contains("quoin_member_stalled{cause=\"log\"} 1");
                try (MemberClient local = frozen.client()) {
                    local.get("key", true);
                }
                Eventually.until("the reason is logged", () -> frozen.timesLogged(REASON) > 0);
            } finally {
                // A process that waits for a frozen volume cannot be killed.
                volume.thaw();
            }

            members.requireEqualHashes(revision);
            Eventually.until("it is ready again", () -> page(frozen, "/readyz").equals("ok\n"));
            assertThat(Files.readString(logFile)).contains(REASON);
        }
    }

    /** The state of the other members while a commit hangs. */
    enum Others {
        RUNNING,
        UNREACHABLE,
        /** Their ports refuse connections, so the remaining member does not count as isolated. */
        EXITED
    }

    /** Otherwise a client without a deadline would keep its lock, and renew its lease through another member. */
    @ParameterizedTest
    @EnumSource
    void writeWhoseCommitHangsTimesOut(Others others) throws IOException {
        Optional<LoopVolume> mounted = LoopVolume.mount(directory.resolve("m0"), 1024);
        Assumptions.assumeTrue(mounted.isPresent(), LoopVolume.NOT_ALLOWED);
        try (LoopVolume volume = mounted.get();
                Members members = Members.initialMembers(directory, 3).each(spec -> spec.flag("--backend", "lmdb"))) {
            Member frozen = members.get(0);
            frozen.spec()
                    .flag("--data-dir", volume.directory().resolve("data").toString())
                    .flag("--wal-dir", directory.resolve("wal").toString())
                    .flag("--lmdb-memtable-size", "1MiB");
            makeLeader(members.start(), members.get(1));
            try (MemberClient client = frozen.client()) {
                volume.freeze();

                // This put fills the memtable, so its commit waits for a sync.
                CompletableFuture<Long> put =
                        CompletableFuture.supplyAsync(() -> client.put("key", "x".repeat(1 << 20)));
                if (others != Others.RUNNING) {
                    Eventually.until(
                            "the others have applied the put",
                            () -> members.get(2).revision() == 2);
                    members.get(1).kill();
                    members.get(2).kill();
                }
                if (others == Others.EXITED) {
                    members.get(1).gate().close();
                    members.get(2).gate().close();
                }
                assertThatThrownBy(put::join).hasMessageContaining("etcdserver: request timed out");
                Eventually.until(
                        "the proposal counts as failed",
                        () -> page(frozen, "/metrics").contains("\netcd_server_proposals_failed_total 1"));
            } finally {
                volume.thaw();
            }
        }
    }

    private static void makeLeader(Members members, Member wanted) {
        try (MemberClient client = members.leader().client()) {
            MoveLeaderRequest request =
                    MoveLeaderRequest.newBuilder().setTargetID(wanted.id()).build();
            client.api().call(EtcdMethods.MAINTENANCE_MOVE_LEADER, request, MoveLeaderResponse.class);
        }
        assertThat(members.leader()).isSameAs(wanted);
    }

    /**
     * Alternates reads and puts, and returns the revision of the last successful put. As in etcd, a put may fail during
     * the election, but no put may time out.
     */
    private long readAndWrite(MemberClient client, int puts) {
        long revision = 0;
        long last = System.nanoTime();
        for (int i = 0; i < puts; i++) {
            try {
                client.get("key", false);
                revision = client.put("key", VALUE);
                longestPauseNanos = Math.max(longestPauseNanos, System.nanoTime() - last);
                last = System.nanoTime();
            } catch (StatusRuntimeException e) {
                assertThat(e).hasMessageContaining("previous leader failure");
            }
        }
        return revision;
    }

    private static String page(Member member, String path) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create(member.spec().ports().clientUrl() + path).toURL().openConnection();
            connection.setReadTimeout((int) Eventually.TIMEOUT.toMillis());
            try (InputStream body =
                    connection.getResponseCode() == 200 ? connection.getInputStream() : connection.getErrorStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
