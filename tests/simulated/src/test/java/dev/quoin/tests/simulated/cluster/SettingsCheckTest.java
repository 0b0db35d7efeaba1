package dev.quoin.tests.simulated.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quoin.control.version.SettingsCheck;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.node.FeatureOptions;
import dev.quoin.node.NodeConfig;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the warnings about settings that do not fit the cluster. */
class SettingsCheckTest {
    private static final String URL = "http://other:2380";

    @Test
    void namesEachDifferenceOnce() {
        assertThat(warnings("backup-url=1\nmax-learners=31\nmemory=2\nlater-flag=1\ninvalid", URL))
                .singleElement()
                .asString()
                .endsWith("the same --backup-url, --memory");
    }

    @Test
    void namesAVoterThatARepairWouldNotAsk() {
        assertThat(warnings("memory=31", "http://former:2380"))
                .singleElement()
                .asString()
                .startsWith("add this voter to --initial-cluster");
    }

    /** Runs a member whose values have the hash 31 beside a peer with the given response. */
    private static List<String> warnings(String response, String listed) {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger logger = (Logger) LoggerFactory.getLogger(SettingsCheck.class);
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
        NodeFixture.SimulatedHome home = new NodeFixture.SimulatedHome();
        NodeConfig config = new NodeConfig(
                NodeFixture.config().member(),
                FeatureOptions.DEFAULT,
                Map.of("memory", "1", "max-learners", "1"),
                Set.of(listed));
        try (NodeFixture member = new NodeFixture(config, AuditHook.NONE, home)) {
            home.network.locate(URI.create(URL), 2);
            PeerHub other = new PeerHub(home.network.connect(2));
            other.respond("settings", (request, respond) -> respond.done(response.getBytes(UTF_8)));
            other.respond("version", (request, respond) -> respond.done(new byte[0]));
            other.start(null);
            member.log().addVoter(2, URL);
            member.host.simulation().runFor(Duration.ofMinutes(3));
        } finally {
            logger.detachAppender(lines);
        }
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
