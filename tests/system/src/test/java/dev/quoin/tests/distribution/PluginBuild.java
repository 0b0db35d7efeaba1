package dev.quoin.tests.distribution;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Builds plugins as a third party would, with only the JDK compiler and the published API jar. Sources come from the
 * {@code third-party} resources, with text substitutions.
 */
final class PluginBuild {
    private final Path directory;
    private final Map<String, String> sources = new LinkedHashMap<>();
    private final Map<String, String> resources = new LinkedHashMap<>();
    private final List<String> path = new ArrayList<>();
    private boolean modular;

    private PluginBuild(Path directory) {
        this.directory = directory;
        path.add(Tree.built().jar("lib", "quoin-api").toString());
    }

    static PluginBuild in(Path directory) {
        return new PluginBuild(directory);
    }

    /** Starts a backend named treemap without a module descriptor. The replacements apply to its provider. */
    static PluginBuild treemap(Path directory, String... replacements) {
        return in(directory)
                .source("com/example/treemap/TreeMapBackend.java")
                .source("com/example/treemap/TreeMapCursor.java")
                .source("com/example/treemap/TreeMapProvider.java", replacements)
                .text(
                        "META-INF/services/dev.quoin.api.storage.StorageBackendProvider",
                        "com.example.treemap.TreeMapProvider\n");
    }

    /** Returns a library that the build has copied for the tests. */
    static Path library(String artifact) {
        return new Tree(Path.of("target").toAbsolutePath()).jar("libraries", artifact);
    }

    PluginBuild declaringApi(String version) {
        return text("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nQuoin-Api-Version: " + version + "\n\n");
    }

    /** Compiles against a copy of the API with a different version number. */
    PluginBuild forApi(String version) throws IOException {
        Path api = directory.resolve("api-" + version + ".jar");
        Files.copy(Path.of(path.removeFirst()), api);
        int failed = java.util.spi.ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "--update", "--file=" + api, "--module-version=" + version);
        if (failed != 0) {
            throw new AssertionError("jar cannot give " + api + " a version");
        }
        path.addFirst(api.toString());
        return this;
    }

    /** Adds a source file from the resources. The replacements are pairs of old and new text. */
    PluginBuild source(String name, String... replacements) {
        String text = read("third-party/" + name.substring(name.lastIndexOf('/') + 1) + ".txt");
        for (int i = 0; i < replacements.length; i += 2) {
            text = text.replace(replacements[i], replacements[i + 1]);
        }
        sources.put(name, text);
        return this;
    }

    PluginBuild text(String name, String text) {
        (name.endsWith(".java") ? sources : resources).put(name, text);
        modular |= name.equals("module-info.java");
        return this;
    }

    PluginBuild against(Path jar) {
        path.add(jar.toString());
        return this;
    }

    Path jar(Path target) throws IOException {
        Path classes = compile();
        Files.createDirectories(target.getParent());
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(target));
                Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                add(jar, classes.relativize(file).toString(), Files.readAllBytes(file));
            }
            for (Map.Entry<String, String> resource : resources.entrySet()) {
                add(jar, resource.getKey(), resource.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return target;
    }

    private Path compile() throws IOException {
        Path work = Files.createTempDirectory(directory, "plugin");
        Path classes = work.resolve("classes");
        List<String> arguments = new ArrayList<>(List.of("-d", classes.toString()));
        arguments.addAll(List.of(modular ? "--module-path" : "--class-path", String.join(":", path)));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            Path file = work.resolve("src").resolve(source.getKey());
            Files.createDirectories(file.getParent());
            arguments.add(Files.writeString(file, source.getValue()).toString());
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter said = new StringWriter();
        boolean done = compiler.getTask(said, null, null, arguments.subList(0, 4), null, units(compiler, arguments))
                .call();
        if (!done) {
            throw new AssertionError("the plugin does not compile: " + said);
        }
        return classes;
    }

    private static Iterable<? extends javax.tools.JavaFileObject> units(JavaCompiler compiler, List<String> arguments) {
        return compiler.getStandardFileManager(null, null, null)
                .getJavaFileObjectsFromStrings(arguments.subList(4, arguments.size()));
    }

    private static void add(JarOutputStream jar, String name, byte[] content) throws IOException {
        jar.putNextEntry(new JarEntry(name));
        jar.write(content);
        jar.closeEntry();
    }

    private static String read(String resource) {
        try (InputStream in = PluginBuild.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
