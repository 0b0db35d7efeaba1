package dev.quoin.control.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.peer.PeerPoller;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the exchange of reports with members of each release. Only the peer's second URL works. */
class HealthRpcTest {
    private static final URI URL = URI.create("http://peer:2380");

    private final Simulation simulation = new Simulation(1);
    private final SimNetwork network = new SimNetwork(simulation);
    private final PeerHub local = new PeerHub(network.connect(1));
    private final PeerHub peer = new PeerHub(network.connect(2));

    @BeforeEach
    void connect() {
        network.locate(URL, 2);
        local.setPeer(2, List.of(URL));
        local.start(null);
        peer.start(null);
    }

    @ParameterizedTest
    @CsvSource({
        "AMPLE, false, 70, 0",
        "LOW, true, -1, 1",
        "FULL, false, -1, 2",
    })
    void respondsToThisAndEarlierReleases(Space space, boolean stalled, byte priority, byte spaceCode) {
        Health health = new Health(space, stalled, priority);
        HealthRpc.respond(peer, () -> health);

        assertThat(ask()).containsExactly(health);
        assertThat(firstByte("leader-priority")).containsExactly(priority);
        assertThat(firstByte("volume-space")).containsExactly(spaceCode);
    }

    @ParameterizedTest
    @CsvSource({
        "70, 1, LOW, false",
        "-1, 2, FULL, true",
        "-1, 0, AMPLE, true",
    })
    void readsEarlierRelease(byte priority, byte spaceCode, Space space, boolean stalled) {
        peer.respond("leader-priority", (request, respond) -> respond.done(new byte[] {priority}));
        peer.respond("volume-space", (request, respond) -> respond.done(new byte[] {spaceCode}));

        assertThat(ask()).containsExactly(new Health(space, stalled, priority));
    }

    @ParameterizedTest
    @CsvSource({
        "REJECTED, AMPLE, 100",
        "UNSUPPORTED, AMPLE, 100",
        "TIMEOUT, UNREACHABLE, -1",
    })
    void memberWithoutTheRpcIsHealthy(ClusterException.Reason reason, Space space, int priority) {
        peer.respond("leader-priority", (request, respond) -> respond.failed(new ClusterException(reason, "failed")));

        assertThat(ask()).containsExactly(new Health(space, false, priority));
    }

    private List<Health> ask() {
        List<Health> reports = new ArrayList<>();
        HealthRpc.ask(local, 2, List.of(URI.create("http://absent:2380"), URL), reports::add);
        simulation.runFor(Duration.ofMinutes(1));
        return reports;
    }

    private List<Byte> firstByte(String method) {
        List<Byte> bytes = new ArrayList<>();
        new PeerPoller<Byte>(local, method, response -> Optional.of(response[0]), _ -> Optional.empty())
                .ask(List.of(URL, URL), response -> response.ifPresent(bytes::add));
        simulation.runFor(Duration.ofMinutes(1));
        return bytes;
    }
}
