package dev.quoin.log.kafka;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.testkit.log.SharedLogConformance;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.kafka.KafkaPrograms;
import dev.quoin.tests.harness.kafka.KafkaServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the conformance kit against a real Kafka broker, located by {@link KafkaPrograms}. */
@Tag("full")
class KafkaConformanceTest extends SharedLogConformance {
    private static KafkaServer server;
    private static int number;

    @BeforeAll
    static void start(@TempDir Path folder) {
        assumeTrue(KafkaPrograms.find().isPresent(), KafkaPrograms.missing());
        server = new KafkaServer(KafkaPrograms.find().orElseThrow(), folder);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    protected SharedLogProvider provider() {
        return new KafkaLogProvider();
    }

    @Override
    protected Map<String, String> newLog() {
        return config(server.endpoint(), "60s");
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
