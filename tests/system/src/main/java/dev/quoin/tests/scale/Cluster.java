package dev.quoin.tests.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Three members on the loopback interface, identified by their index. Not thread-safe. */
public final class Cluster implements AutoCloseable {
    public static final int SIZE = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final ProcessCluster members;
    private final Function<Ports, ApiClient> connector;

    /** Launches members of the {@linkplain ServerProgram#underTest server under test} without waiting for them. */
    public Cluster(Path directory, String scheme, Consumer<NodeSpec> settings, Function<Ports, ApiClient> connector) {
        this(ServerProgram.underTest(), directory, scheme, settings, connector);
    }

    /**
     * Launches the members without waiting for them.
     *
     * @param scheme {@code http} or {@code https}, for both client and peer URLs
     * @param settings sets additional flags
     * @param connector creates the clients that this class uses
     */
    public Cluster(
            ServerProgram program,
            Path directory,
            String scheme,
            Consumer<NodeSpec> settings,
            Function<Ports, ApiClient> connector) {
        this.connector = connector;
        members = new ProcessCluster(program, scheme, scheme);
        for (int i = 0; i < SIZE; i++) {
            members.add(name(i), directory.resolve(name(i)));
        }
        members.specs().forEach(settings);
        members.launch();
    }

    public static String name(int member) {
        return "m" + (member + 1);
    }

    public void awaitReady() {
        members.awaitReady(TIMEOUT);
    }

    public Node member(int member) {
        return members.node(member);
    }

    public List<Ports> ports() {
        return members.nodes().stream().map(Node::ports).toList();
    }

    /** Creates a client, which the caller must close. */
    public ApiClient connect(int member) {
        return connector.apply(member(member).ports());
    }

    /** Starts a member that has exited, and waits until it serves clients. */
    public void restart(int member) {
        members.restart(TIMEOUT, member);
    }

    public StatusResponse status(int member) {
        try (ApiClient client = connect(member)) {
            return client.call(
                    EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class);
        }
    }

    /** Waits until all members agree on a leader, and returns it. */
    public int awaitLeader() {
        return awaitLeaderAmong(IntStream.range(0, SIZE).boxed().toList());
    }

    /** Waits until the other members have elected one of themselves, and returns it. */
    public int awaitSuccessor(int formerLeader) {
        return awaitLeaderAmong(
                IntStream.range(0, SIZE).filter(i -> i != formerLeader).boxed().toList());
    }

    private int awaitLeaderAmong(List<Integer> candidates) {
        return Poll.untilSuccess("a leader among the members " + candidates, TIMEOUT, () -> {
            List<StatusResponse> statuses =
                    candidates.stream().map(this::status).toList();
            long leader = statuses.getFirst().getLeader();
            List<Long> ids = statuses.stream()
                    .map(status -> status.getHeader().getMemberId())
                    .toList();
            assertThat(statuses).extracting(StatusResponse::getLeader).containsOnly(leader);
            assertThat(ids).contains(leader);
            return candidates.get(ids.indexOf(leader));
        });
    }

    /** Asserts that all members have the same hash at the leader's current revision, and returns that revision. */
    public long assertEqualHashes() {
        // Hashes are comparable only if the members have applied the same compaction. Different hashes are not retried.
        List<HashKVResponse> hashes = Poll.untilSuccess("comparable hashes", TIMEOUT, () -> {
            long revision = status(awaitLeader()).getHeader().getRevision();
            List<HashKVResponse> all = new ArrayList<>();
            for (int i = 0; i < SIZE; i++) {
                all.add(hash(i, revision));
            }
            assertThat(all)
                    .extracting(HashKVResponse::getCompactRevision)
                    .containsOnly(all.getFirst().getCompactRevision());
            return all;
        });
        assertThat(hashes)
                .extracting(HashKVResponse::getHash)
                .as("hashes of the members: %s", hashes)
                .containsOnly(hashes.getFirst().getHash());
        return hashes.getFirst().getHashRevision();
    }

    private HashKVResponse hash(int member, long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        try (ApiClient client = connect(member)) {
            return client.call(EtcdMethods.MAINTENANCE_HASH_KV, request, HashKVResponse.class);
        }
    }

    /** Writes the log of each member's current process into a directory. */
    public void writeLogs(Path directory) throws IOException {
        for (int i = 0; i < SIZE; i++) {
            Files.write(directory.resolve(name(i) + ".log"), member(i).log().soFar());
        }
    }

    @Override
    public void close() {
        members.close();
    }
}
