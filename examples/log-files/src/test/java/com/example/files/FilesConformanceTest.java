package com.example.files;

import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.testkit.log.SharedLogConformance;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;

/** Runs the conformance kit. For a remote service, also override {@code unreachable()}. */
class FilesConformanceTest extends SharedLogConformance {
    @TempDir
    Path directory;

    @Override
    protected SharedLogProvider provider() {
        return new FilesProvider();
    }

    @Override
    protected Map<String, String> newLog() {
        return Map.of("path", directory.resolve("log").toString());
    }
}
