package dev.quoin.tests.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiComparisonTest {
    @TempDir
    private Path directory;

    @Test
    void findsChangesThatBreakOnlyRecordPatterns() throws IOException {
        Path released = jar("(String name, String method) {}");
        Path grown =
                jar("(String name, String method, int age) { public User(String a, String b) { this(a, b, 0); } }");
        Path reordered = jar("(String method, String name) {}");
        Path compatible = jar("(String name, String method) { public int age() { return 0; } }");
        assertThat(ApiComparison.breaks(released, grown)).containsExactly("api.User RECORD_COMPONENTS_CHANGED");
        assertThat(ApiComparison.breaks(released, reordered)).containsExactly("api.User RECORD_COMPONENTS_CHANGED");
        assertThat(ApiComparison.breaks(released, compatible)).isEmpty();
    }

    private Path jar(String declaration) throws IOException {
        Path work = Files.createTempDirectory(directory, "api");
        Path module = Files.writeString(work.resolve("module-info.java"), "module api { exports api; }");
        Path source = Files.writeString(work.resolve("User.java"), "package api; public record User" + declaration);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-d", work.toString(), module.toString(), source.toString()))
                .isZero();
        return SignatureJar.write(work, work);
    }
}
