package dev.quoin.tests.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Builds a plugin that has a provider for each extension point. The plugin is compiled against the released API. */
final class ReleasedPlugin {
    /** The released API signatures, which tests/architecture also compares with the current API. */
    private static final Path API = Path.of("../architecture/released/api/dev.quoin.api.jar");

    private static final List<String> SOURCES = List.of(
            "released/module-info.java",
            "released/Alone.java",
            "released/Door.java",
            "released/Followers.java",
            "released/Guests.java",
            "released/Links.java",
            "released/Log.java",
            "third-party/Hello.java",
            "third-party/TreeMapBackend.java",
            "third-party/TreeMapCursor.java",
            "third-party/TreeMapProvider.java");

    private ReleasedPlugin() {}

    /** Compiles the plugin in a directory and writes its jar. */
    static void build(Path directory, Path jar) throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        List<String> words = new ArrayList<>(List.of("-d", classes.toString(), "--module-path", API.toString()));
        for (String source : SOURCES) {
            try (InputStream in = ReleasedPlugin.class.getResourceAsStream(source + ".txt")) {
                Path file = directory.resolve(Path.of(source).getFileName());
                words.add(Files.writeString(file, new String(in.readAllBytes(), UTF_8))
                        .toString());
            }
        }
        run("javac", words);
        run("jar", List.of("--create", "--file=" + jar, "-C", classes.toString(), "."));
    }

    static void run(String tool, List<String> words) {
        ToolProvider jdk = ToolProvider.findFirst(tool).orElseThrow();
        if (jdk.run(System.out, System.err, words.toArray(String[]::new)) != 0) {
            throw new AssertionError(tool + " cannot make the plugin from the released api: " + words);
        }
    }
}
