package dev.quoin.tests.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Provides one browser, and one cluster for each {@link Access}. All test classes of a run share them, because starting
 * them costs more than most tests do. If Chromium is missing, the test classes are skipped.
 */
final class Fixtures implements BeforeAllCallback {
    private static Running running;

    @Override
    public void beforeAll(ExtensionContext context) {
        assumeTrue(Chromium.find().isPresent(), Chromium.MISSING);
        running = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).getOrComputeIfAbsent(Running.class);
    }

    static Chromium chromium() {
        return running.chromium;
    }

    /** Returns the shared cluster. A test must leave all of its members running. */
    static Cluster cluster(Access access) throws IOException {
        if (!running.clusters.containsKey(access)) {
            running.clusters.put(access, access.start(running.directory));
        }
        return running.clusters.get(access);
    }

    /** The shared processes, which JUnit closes at the end of the run. */
    static final class Running implements AutoCloseable {
        private final Path directory;
        private final Chromium chromium = Chromium.start();
        private final Map<Access, Cluster> clusters = new EnumMap<>(Access.class);

        Running() throws IOException {
            directory = Files.createTempDirectory("quoin-console-");
        }

        @Override
        public void close() throws IOException {
            clusters.values().forEach(Cluster::close);
            chromium.close();
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
