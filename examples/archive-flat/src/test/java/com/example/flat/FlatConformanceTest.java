package com.example.flat;

import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.testkit.archive.ArchiveConformance;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Runs the conformance kit. For a remote service, also override {@code config()} and {@code unreachable()}. */
class FlatConformanceTest extends ArchiveConformance {
    @TempDir
    Path directory;

    @Override
    protected ArchiveProvider provider() {
        return new FlatProvider();
    }

    @Override
    protected URI newArchive() {
        return URI.create(provider().name() + "://" + directory.toUri().getRawPath() + "archive");
    }
}
