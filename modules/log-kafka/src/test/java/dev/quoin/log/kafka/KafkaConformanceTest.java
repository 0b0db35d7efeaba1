package dev.quoin.log.kafka;

import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.testkit.log.SharedLogConformance;
import dev.quoin.tests.harness.Ports;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the conformance kit against a real Kafka broker. */
@Tag("full")
@ExtendWith(SharedBroker.class)
class KafkaConformanceTest extends SharedLogConformance {
    private static int number;

    @Override
    protected SharedLogProvider provider() {
        return new KafkaLogProvider();
    }

    @Override
    protected Map<String, String> newLog() {
        return config(SharedBroker.endpoint(), "60s");
    }

    @Override
    protected Map<String, String> unreachable() {
        return config(Ports.free().clientEndpoint(), "3s");
    }

    private static Map<String, String> config(String endpoint, String timeout) {
        return Map.of(
                "servers",
                endpoint,
                "topic",
                "log-" + ++number,
                "replicas",
                "1",
                "one-copy",
                "true",
                "timeout",
                timeout);
    }
}
