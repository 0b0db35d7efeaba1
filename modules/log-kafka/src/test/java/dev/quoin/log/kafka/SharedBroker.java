package dev.quoin.log.kafka;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.kafka.KafkaPrograms;
import dev.quoin.tests.harness.kafka.KafkaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts one broker for all test classes, because a start takes several seconds. */
final class SharedBroker implements BeforeAllCallback {
    private static KafkaServer server;

    static String endpoint() {
        return server.endpoint();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        assumeTrue(KafkaPrograms.find().isPresent(), KafkaPrograms.missing());
        if (server == null) {
            Path directory = Files.createTempDirectory("quoin-kafka-");
            AutoCloseable stop = () -> stop(directory);
            context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).put(SharedBroker.class, stop);
            server = new KafkaServer(KafkaPrograms.find().orElseThrow(), directory);
        }
    }

    private static void stop(Path directory) throws IOException {
        if (server != null) {
            server.close();
            server = null;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
