package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster on the loopback interface, with a {@link PeerGate} in front of each member. */
final class Members implements AutoCloseable {
    private final Path directory;
    private final List<Member> members = new CopyOnWriteArrayList<>();
    private final List<Member> gone = new ArrayList<>();
    private int made;

    private Members(Path directory) {
        this.directory = directory;
    }

    /** Creates the initial members without starting them, so that their flags can still be changed. */
    static Members initialMembers(Path directory, int count) {
        return initialMembers(directory, Collections.nCopies(count, ServerProgram.underTest()));
    }

    /** Creates one initial member for each program, for mixed clusters. */
    static Members initialMembers(Path directory, List<ServerProgram> programs) {
        Members all = new Members(directory);
        programs.forEach(program -> all.members.add(all.make(program)));
        String cluster = all.initialCluster();
        all.each(spec -> spec.flag("--initial-cluster", cluster).flag("--initial-cluster-state", "new"));
        return all;
    }

    /** Starts a new cluster and waits until all members are ready. */
    static Members start(Path directory, int count) {
        return initialMembers(directory, count).start();
    }

    Members start() {
        members.forEach(Member::launch);
        members.forEach(Member::awaitReady);
        return this;
    }

    Members each(Consumer<NodeSpec> settings) {
        members.forEach(member -> settings.accept(member.spec()));
        return this;
    }

    /**
     * Disables reverse connections, which would bypass a cut gate. This sets a variable, because etcd and earlier
     * releases would reject the flag.
     */
    Members withoutDialBack() {
        return each(spec -> spec.environment("QUOIN_GRPC_PEER_DIAL_BACK", "false"));
    }

    /** Creates a member without starting it or adding it to the cluster. */
    Member make() {
        return make(ServerProgram.underTest());
    }

    private Member make(ServerProgram program) {
        String name = "m" + made++;
        Ports ports = Ports.free();
        PeerGate gate = new PeerGate(ports.peer());
        NodeSpec spec = NodeSpec.on(ports, program, directory.resolve(name))
                .flag("--name", name)
                .flag("--initial-advertise-peer-urls", gate.url());
        return new Member(name, spec, gate);
    }

    /** Records that a member has joined the cluster. */
    void joined(Member member) {
        members.add(member);
    }

    /** Records that a member has left the cluster. Closing this object still closes that member. */
    void left(Member member) {
        members.remove(member);
        gone.add(member);
    }

    Member get(int number) {
        return members.get(number);
    }

    List<Member> all() {
        return List.copyOf(members);
    }

    List<Member> up() {
        return members.stream().filter(Member::isUp).toList();
    }

    List<Member> others(Member one) {
        return up().stream().filter(member -> member != one).toList();
    }

    /** Returns the value of {@code --initial-cluster} that lists the current members and then the joining ones. */
    String initialCluster(Member... joining) {
        return ProcessCluster.initialCluster(
                Stream.concat(members.stream(), Stream.of(joining)).map(Member::spec));
    }

    String endpoints() {
        return up().stream()
                .map(member -> member.spec().ports().clientEndpoint())
                .collect(Collectors.joining(","));
    }

    /** Waits until a majority of the members agree on a leader, and returns it. */
    Member leader() {
        return Eventually.get("a leader", Eventually.TIMEOUT, this::leaderNow);
    }

    long term() {
        try (MemberClient client = leader().client()) {
            return client.status().getRaftTerm();
        }
    }

    private Optional<Member> leaderNow() {
        for (Member member : up()) {
            try (MemberClient client = member.client()) {
                StatusResponse status = client.status();
                long id = status.getHeader().getMemberId();
                if (status.getLeader() == id && followers(id) > members.size() / 2) {
                    return Optional.of(member);
                }
            } catch (StatusRuntimeException e) {
                // The member was killed in the meantime.
            }
        }
        return Optional.empty();
    }

    private long followers(long leader) {
        return up().stream()
                .filter(member -> {
                    try (MemberClient client = member.client()) {
                        return client.status().getLeader() == leader;
                    }
                })
                .count();
    }

    /** Waits until all available members have applied the revision. */
    void awaitRevision(long revision) {
        up().forEach(member ->
                Eventually.until(member + " at revision " + revision, () -> member.revision() >= revision));
    }

    /** Asserts that all available members report the same KV hash at the revision. */
    void requireEqualHashes(long revision) {
        awaitRevision(revision);
        Map<String, Integer> hashes = up().stream().collect(Collectors.toMap(Member::name, member -> {
            try (MemberClient client = member.client()) {
                return client.hash(revision).getHash();
            }
        }));
        assertThat(hashes.values().stream().distinct().toList())
                .as("hashes at revision " + revision + ": " + hashes)
                .hasSize(1);
    }

    @Override
    public void close() {
        members.forEach(Member::close);
        gone.forEach(Member::close);
    }
}
