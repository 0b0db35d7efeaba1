package dev.quoin.tests.compat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.tests.harness.CommandResult;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Runs the distribution's quoinctl inside this JVM, which saves a JVM start for each of several hundred commands. It
 * replaces the standard streams during a command, so only one thread may use it.
 */
final class LoadedQuoinctl {
    /** The commands that handle no signals, start no programs and never halt the JVM. */
    private static final Set<String> COMMANDS = Set.of(
            "alarm",
            "auth",
            "compaction",
            "defrag",
            "del",
            "endpoint",
            "get",
            "lease",
            "member",
            "move-leader",
            "put",
            "role",
            "txn",
            "user");

    private final Method main;

    LoadedQuoinctl(Path home) throws IOException, ReflectiveOperationException {
        List<URL> urls = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(home.resolve("lib/ctl"), "*.jar")) {
            for (Path jar : jars) {
                urls.add(jar.toUri().toURL());
            }
        }
        // Bind the libraries' log handler to the real standard error before a command replaces that stream.
        var _ = Logger.getLogger("").getHandlers();
        System.setProperty("quoin.ctl.name", "etcdctl");
        main = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())
                .loadClass("dev.quoin.ctl.Main")
                .getMethod("run", String[].class);
    }

    /** Returns true if a command needs no process. quoinctl reads arguments other than ASCII from {@code /proc}. */
    static boolean supports(List<String> words) {
        return !words.isEmpty()
                && COMMANDS.contains(words.getFirst())
                && US_ASCII.newEncoder().canEncode(String.join("", words));
    }

    CommandResult run(String endpoint, List<String> words, String input) {
        Object arguments = Stream.concat(Stream.of("--endpoints=" + endpoint), words.stream())
                .toArray(String[]::new);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        InputStream in = System.in;
        PrintStream out = System.out;
        PrintStream err = System.err;
        try {
            System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
            System.setOut(new PrintStream(output, true, ISO_8859_1));
            System.setErr(new PrintStream(errors, true, ISO_8859_1));
            int code = (int) main.invoke(null, arguments);
            return new CommandResult(code, output.toByteArray(), errors.toString(UTF_8));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("quoinctl failed on " + words, e);
        } finally {
            System.setIn(in);
            System.setOut(out);
            System.setErr(err);
        }
    }
}
