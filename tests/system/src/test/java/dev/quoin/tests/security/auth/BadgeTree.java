package dev.quoin.tests.security.auth;

import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * A distribution with a third-party authentication plugin. The plugin is compiled against only the published API jar.
 * Its {@code badge} provider accepts tokens of the form {@code badge.USER.SECOND}, where {@code SECOND} is the token's
 * expiry time in epoch seconds.
 */
final class BadgeTree {
    private static final String SERVICE = "META-INF/services/dev.quoin.api.auth.AuthProvider";

    private BadgeTree() {}

    /** Creates a copy of the built distribution in a directory, using symbolic links, and installs the plugin in it. */
    static ServerProgram in(Path directory) throws IOException {
        Path built = ServerProgram.underTest().executable().getParent().getParent();
        Path home = Files.createDirectories(directory);
        for (String part : List.of("bin", "plugins")) {
            Files.createDirectory(home.resolve(part));
            for (Path file : list(built.resolve(part))) {
                Path target = home.resolve(part).resolve(file.getFileName());
                if (part.equals("bin")) {
                    Files.copy(file, target);
                } else {
                    Files.createSymbolicLink(target, file);
                }
            }
        }
        Files.createSymbolicLink(home.resolve("lib"), built.resolve("lib"));
        if (Files.exists(built.resolve("runtime"))) {
            Files.createSymbolicLink(home.resolve("runtime"), built.resolve("runtime"));
        }
        plugin(home.resolve("plugins/badge.jar"), built.resolve("lib"));
        return new ServerProgram(ServerProgram.Kind.QUOIN, home.resolve("bin/quoin"));
    }

    private static void plugin(Path jar, Path lib) throws IOException {
        Path api = list(lib).stream()
                .filter(file -> file.getFileName().toString().startsWith("quoin-api-"))
                .findFirst()
                .orElseThrow();
        Path work = Files.createDirectories(jar.getParent().resolveSibling("work"));
        Path source = work.resolve("BadgeProvider.java");
        try (InputStream text = BadgeTree.class.getResourceAsStream("BadgeProvider.java.txt")) {
            Files.copy(text, source);
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter said = new StringWriter();
        List<String> options = List.of("-d", work.toString(), "--class-path", api.toString());
        boolean done = compiler.getTask(
                        said,
                        null,
                        null,
                        options,
                        null,
                        compiler.getStandardFileManager(null, null, null).getJavaFileObjects(source))
                .call();
        if (!done) {
            throw new AssertionError("the plugin does not compile: " + said);
        }
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Path compiled : list(work.resolve("com/example/badge"))) {
                entry(out, "com/example/badge/" + compiled.getFileName(), Files.readAllBytes(compiled));
            }
            entry(out, SERVICE, "com.example.badge.BadgeProvider\n".getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void entry(JarOutputStream jar, String name, byte[] content) throws IOException {
        jar.putNextEntry(new JarEntry(name));
        jar.write(content);
        jar.closeEntry();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /** Deletes the symbolic links, which JUnit would warn about during cleanup. */
    static void unlink(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }
}
