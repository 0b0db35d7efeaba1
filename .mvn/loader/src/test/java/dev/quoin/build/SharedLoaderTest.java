package dev.quoin.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the loader with javac, whose option for it is not documented and could be removed. */
class SharedLoaderTest {
    private static final String PLUGIN = """
            import com.sun.source.util.*;

            public class Counter implements Plugin {
                static int calls;

                public String getName() { return "Counter"; }

                public void init(JavacTask task, String... arguments) {
                    System.setProperty("quoin.build.calls", String.valueOf(++calls));
                }
            }
            """;

    @Test
    void javacLoadsAPluginOnceForTwoCompilations(@TempDir Path directory) throws IOException {
        String source =
                Files.writeString(directory.resolve("Counter.java"), PLUGIN).toString();
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        compile(List.of(source));
        Files.writeString(services.resolve("com.sun.source.util.Plugin"), "Counter");
        List<String> withPlugin = List.of(
                "-XDprocloader=" + SharedLoader.class.getName(),
                "--processor-path=" + directory,
                "-Xplugin:Counter",
                source);

        compile(withPlugin);
        compile(withPlugin);

        assertThat(System.clearProperty("quoin.build.calls")).isEqualTo("2");
    }

    private static void compile(List<String> arguments) {
        assertThat(com.sun.tools.javac.Main.compile(arguments.toArray(String[]::new)))
                .isZero();
    }
}
