package dev.quoin.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that each flag reaches the options of its feature. */
class FlagEffectsTest {
    @Test
    void appliesMembershipAndCorruptionFlags() {
        NodeOptions options = options(
                "--max-learners=3",
                "--strict-reconfig-check=false",
                "--compact-hash-check-time=2m",
                "--corrupt-check-time=1h",
                "--log=scroll",
                "--peer-transport=pigeon");
        assertThat(options.reconfiguration().maxLearners()).isEqualTo(3);
        assertThat(options.reconfiguration().strict()).isFalse();
        assertThat(options.corruption().atCompactions()).isEqualTo(Duration.ofMinutes(2));
        assertThat(options.corruption().atPresent()).isEqualTo(Duration.ofHours(1));
        assertThat(options.plugins().peerTransport()).isEqualTo("pigeon");
        assertThat(options.plugins().log()).isEqualTo("scroll");
    }

    @Test
    void appliesConnectionFlags() {
        NodeOptions options = options(
                "--max-concurrent-streams=7",
                "--grpc-keepalive-interval=3s",
                "--watch-progress-notify-interval=4s",
                "--listen-client-http-urls=http://127.0.0.1:1",
                "--listen-metrics-urls=http://127.0.0.1:2");
        assertThat(options.limits().maxConcurrentStreams()).isEqualTo(7);
        assertThat(options.limits().keepAliveInterval()).isEqualTo(Duration.ofSeconds(3));
        assertThat(options.limits().watchProgressInterval()).isEqualTo(Duration.ofSeconds(4));
        assertThat(options.urls().clientHttp()).containsExactly(URI.create("http://127.0.0.1:1"));
        assertThat(options.urls().metrics()).containsExactly(URI.create("http://127.0.0.1:2"));
    }

    @Test
    void appliesDurabilityFlags() {
        assertThat(options().durability().unsafeNoFsync()).isFalse();
        assertThat(options("--unsafe-no-fsync").durability().unsafeNoFsync()).isTrue();
    }

    @Test
    void appliesPriorityGates() {
        NodeOptions usual = options();
        assertThat(usual.limits().fastLeaseKeepAlive()).isTrue();
        assertThat(usual.limits().priorityRequest()).isTrue();
        NodeOptions options = options("--feature-gates=FastLeaseKeepAlive=false,PriorityRequest=false");
        assertThat(options.limits().fastLeaseKeepAlive()).isFalse();
        assertThat(options.limits().priorityRequest()).isFalse();
    }

    @Test
    void validatesTokenFlags() {
        assertThatThrownBy(() -> options("--auth-token=paper"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("paper");
        assertThatThrownBy(() -> options("--auth-token-ttl=soon"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("soon");
    }

    private static NodeOptions options(String... arguments) {
        return NodeOptions.of(Settings.read(List.of(arguments), Map.of(), NodeKeys.spec(), List.of())
                .node());
    }
}
