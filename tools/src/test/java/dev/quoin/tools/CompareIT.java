package dev.quoin.tools;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** Compares two backends of the built distribution with the built tools. */
@Tag("aot-cache")
class CompareIT {
    @Test
    void warnsOnlyAboutServerWithoutAotCache(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Path json = directory.resolve("report.json");
        ProcessBuilder command = new ProcessBuilder(
                        home("target", "bin/quoin-tools") + "/bin/quoin-tools",
                        "--server=" + home("../distribution/target", "bin/quoin"),
                        "compare",
                        "rocksdb,lmdb",
                        // The build's cache serves every bundled backend, but no other transport.
                        "--server-flag=lmdb=--transport=grpcjava",
                        "--workload=put",
                        "--keys=100",
                        "--rounds=2",
                        "--warmup=0s",
                        "--duration=300ms",
                        "--idle=0s",
                        "--work-dir=" + directory,
                        "--json=" + json)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().keySet().removeIf(name -> name.startsWith("QUOIN_"));
        Process tool = command.start();
        try {
            assertThat(tool.waitFor(10, TimeUnit.MINUTES)).isTrue();
        } finally {
            tool.destroy();
        }

        assertThat(tool.exitValue()).as(Files.readString(output)).isZero();
        assertThat(output).content().contains("WARNING: lmdb ran without an AOT cache");
        assertThat(JsonParser.parseString(Files.readString(json))
                        .getAsJsonObject()
                        .getAsJsonArray("states"))
                .map(JsonElement::getAsJsonObject)
                .map(state -> state.get("server").getAsString() + " " + state.get("aotCache"))
                .containsExactly("rocksdb true", "lmdb false");
    }

    private static Path home(String parent, String program) throws IOException {
        try (Stream<Path> built = Files.list(Path.of(parent).toAbsolutePath())) {
            return built.filter(path -> Files.exists(path.resolve(program)))
                    .findFirst()
                    .orElseThrow(() -> new TestAbortedException("no package with " + program));
        }
    }
}
