package dev.quoin.tests.compat.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.compat.Servers;
import dev.quoin.tests.compat.script.Comparison;
import dev.quoin.tests.compat.script.Observation;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same requests in the same order to the newest available etcd and to the server under test. Every response
 * field must match, except versions, sizes, log indexes and remaining lease TTLs.
 */
@Tag("gate")
class ApiCompatIT {

    private static final List<Scenario> SCENARIOS = Stream.of(
                    RangeScenarios.all(), TxnScenarios.all(), WatchScenarios.all(), ServerScenarios.all())
            .flatMap(List::stream)
            .toList();

    @TempDir
    Path folder;

    private int peerMinor;

    @Test
    void messagesAreTheSame() throws IOException {
        assumeTrue(Peer.findNewest().isPresent(), Peer.missing());
        Peer peer = Peer.findNewest().orElseThrow();
        Ports ports = Ports.free();

        List<Observation> expected = talk(peer.server(), ports, folder.resolve("etcd"));
        Comparison.save(expected, Path.of("target/api/etcd.txt"));
        SCENARIOS.stream()
                .filter(scenario -> scenario.since() > peerMinor)
                .forEach(scenario -> System.out.println("  skipped " + scenario.name() + ": needs etcd 3."
                        + scenario.since() + " in QUOIN_PEER_NEWEST_BIN, the peer is 3." + peerMinor));
        ServerProgram underTest = ServerProgram.underTest();
        requireSame(expected, talk(underTest, ports, folder.resolve("under-test")), "under test");
        if (underTest.isQuoin() && !underTest.sharedLog()) {
            requireSame(
                    expected,
                    talk(underTest.onSharedLog(), ports, folder.resolve("on-shared-log")),
                    "under test on a shared log");
        }
    }

    private void requireSame(List<Observation> expected, List<Observation> actual, String name) throws IOException {
        Comparison.save(actual, Path.of("target/api/" + name.replace(' ', '-') + ".txt"));
        Comparison comparison = new Comparison(System.out, "etcd 3." + peerMinor, name);
        comparison.compare(expected, actual);
        comparison.printTotal();
        assertThat(comparison.differences()).isEmpty();
    }

    private List<Observation> talk(ServerProgram program, Ports ports, Path dataDir) {
        try (Node node = Servers.spec(program, ports, dataDir).start();
                ApiClient client = node.client()) {
            if (peerMinor == 0) {
                peerMinor = minor(client);
            }
            Conversation conversation = new Conversation(client);
            SCENARIOS.forEach(scenario -> talk(node, conversation, scenario));
            return conversation.observations();
        }
    }

    private void talk(Node node, Conversation conversation, Scenario scenario) {
        if (scenario.since() > peerMinor) {
            return;
        }
        conversation.begin(scenario.name());
        try {
            scenario.talk().accept(conversation);
        } catch (StatusRuntimeException | AssertionError e) {
            throw new AssertionError(
                    node.spec().program() + " broke off: " + scenario.name() + "\n" + node.logTail(), e);
        }
    }

    private static int minor(ApiClient client) {
        StatusResponse status =
                client.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class);
        return Integer.parseInt(status.getVersion().split("\\.")[1]);
    }
}
