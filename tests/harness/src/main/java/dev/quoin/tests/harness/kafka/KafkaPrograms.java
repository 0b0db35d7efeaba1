package dev.quoin.tests.harness.kafka;

import dev.quoin.tests.harness.Programs;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The Kafka server jars. {@code -Dquoin.kafka} names their directory, such as the {@code libs} directory of a Kafka
 * release. If that property is not set, the jars come from the test class path. They are on that class path only with
 * the Maven profile {@code full}.
 *
 * @param classPath the Java class path for the server
 */
public record KafkaPrograms(String classPath) {
    private static final String PROPERTY = "quoin.kafka";

    /** Returns the jars, if they are available. */
    public static Optional<KafkaPrograms> find() {
        return Programs.failIfRequired("kafka", search());
    }

    private static Optional<KafkaPrograms> search() {
        String named = System.getProperty(PROPERTY, "");
        if (!named.isEmpty()) {
            return Optional.of(new KafkaPrograms(Path.of(named).toAbsolutePath() + "/*"));
        }
        return KafkaPrograms.class.getResource("/kafka/Kafka.class") == null
                ? Optional.empty()
                : Optional.of(new KafkaPrograms(System.getProperty("java.class.path", "")));
    }

    /** Returns the reason to give when a test is skipped because Kafka is missing. */
    public static String missing() {
        return "no Kafka broker was found: add -Pfull, or set -D" + PROPERTY + " to the directory of its jars";
    }
}
