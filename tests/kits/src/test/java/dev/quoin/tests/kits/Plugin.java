package dev.quoin.tests.kits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A plugin in this repository, with the test class that runs its conformance kit. */
enum Plugin {
    STORAGE("examples/backend-sqlite", "com.example.sqlite.SqliteConformanceTest"),
    ARCHIVE("modules/archive-directory", "dev.quoin.archive.directory.DirectoryArchiveTest"),
    LOG("modules/log-folder", "dev.quoin.log.folder.FolderLogTest"),
    TRANSPORT("examples/transport-redis", "com.example.redis.RedisConformanceTest"),
    AUTH("examples/auth-tokens", "com.example.tokens.TokensConformanceTest");

    private final Path module;
    private final String testClass;

    Plugin(String module, String testClass) {
        this.module = Path.of("../..", module);
        this.testClass = testClass;
    }

    /** Returns the text of the plugin's classes and of its test class, by file name. */
    Map<String, String> sources() throws IOException {
        Path test = module.resolve("src/test/java/" + testClass.replace('.', '/') + ".java");
        Map<String, String> sources = new TreeMap<>();
        try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
            for (Path file : Stream.concat(files, Stream.of(test)).toList()) {
                if (file.getFileName().toString().matches("\\w+\\.java")) {
                    sources.put(file.getFileName().toString(), Files.readString(file));
                }
            }
        }
        return sources;
    }

    /** Compiles the sources, runs the matching tests in a new JVM, and returns the result of {@link KitRun}. */
    String runKit(Map<String, String> sources, String tests, Path directory) throws Exception {
        String classPath = directory + File.pathSeparator + System.getProperty("java.class.path");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", directory.toString()));
        for (var source : sources.entrySet()) {
            arguments.add(Files.writeString(directory.resolve(source.getKey()), source.getValue())
                    .toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString(UTF_8)).isZero();

        Path result = directory.resolve("result");
        Path output = directory.resolve("output");
        Process kit = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        classPath,
                        KitRun.class.getName(),
                        testClass,
                        tests,
                        result.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            kit.waitFor();
        } finally {
            kit.destroyForcibly();
        }
        return Files.readString(Files.exists(result) ? result : output);
    }
}
