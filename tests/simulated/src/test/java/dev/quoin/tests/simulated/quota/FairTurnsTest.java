package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the rare calls of a Kubernetes API server pass its own flood at a limit of 2 calls per second. */
class FairTurnsTest {
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final NodeFixture fixture = new NodeFixture();
    private final ApiCaller server = new ApiCaller(fixture, "10.0.0.7:4000", Map.of());

    @AfterEach
    void stop() {
        fixture.close();
    }

    /** In a flood, {@code @} becomes one of a number of random names. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            KV_RANGE | key: '/registry/events/' range_end: '/registry/events0'                     | 1       | 60
            KV_RANGE | key: '/registry/@/' range_end: '/registry/@0'                               | 1000000 | 2
            KV_RANGE | key: '/registry/@/default/name'                                             | 1000000 | 2
            KV_RANGE | key: '/@/name'                                                              | 1000000 | 60
            KV_RANGE | key: '/registry/name-@'                                                     | 1000000 | 2
            KV_TXN   | success { request_put { key: '/registry/configmaps/@/name' } }              | 1000000 | 60
            KV_TXN   | success { request_put { key: '/registry/@/default/name' } }                 | 50      | 60
            KV_TXN   | success { request_put { key: '/registry/kind-@/default/name' } }            | 1000000 | 60
            KV_TXN   | success [{ request_put { key: '@' } }, { request_put { key: '@/b' } }]      | 1000000 | 60
            KV_TXN   | success [{ request_range { key: '@' } }, { request_range { key: '@/b' } }]  | 1000000 | 60
            """)
    void rareCallsSucceedDuringAFlood(EtcdMethods method, String flood, int names, int timeoutSeconds) {
        server.response(
                EtcdMethods.QUOTAS_SET_LIMIT,
                "rule { client: '10.0.0.7' max_reads_per_second: 2 max_writes_per_second: 2 }");
        SplittableRandom random = new SplittableRandom(1);
        List<RecordedCall> rare = new ArrayList<>();
        List<RecordedCall> flooding = new ArrayList<>();

        for (int step = 1; step <= 150; step++) {
            for (int i = 0; i < 30; i++) {
                String name = Long.toString(new SplittableRandom(random.nextInt(names)).nextLong() >>> 1, 36);
                String request = flood.replace("@", new StringBuilder(name).reverse());
                flooding.add(server.begin(method, request, Duration.ofSeconds(timeoutSeconds)));
            }
            if (step % 47 == 0) {
                rare.add(server.begin(EtcdMethods.KV_RANGE, "key: '/registry/health'", HEALTH_TIMEOUT));
                rare.add(update("compact_rev_key"));
                rare.add(update("/registry/leases/kube-node-lease/node-1"));
            }
            fixture.host.simulation().runFor(Duration.ofMillis(100));
        }
        fixture.run("the rare calls end", () -> rare.stream().allMatch(RecordedCall::isEnded));

        assertThat(rare).extracting(RecordedCall::text).containsOnly("");
        assertThat(flooding.stream().filter(RecordedCall::isOk).count()).isBetween(8L, 45L);
    }

    private RecordedCall update(String key) {
        String text = "compare { @ target: VERSION } success { request_put { @ } } failure { request_range { @ } }";
        return server.begin(EtcdMethods.KV_TXN, text.replace("@", "key: '" + key + "'"), TIMEOUT);
    }
}
