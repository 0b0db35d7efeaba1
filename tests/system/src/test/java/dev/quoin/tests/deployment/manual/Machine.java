package dev.quoin.tests.deployment.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates a machine from the manual. A directory is its root, with the files of the Debian package. One shell stays
 * open, so that variables persist between steps, and exits when a command fails.
 */
final class Machine implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Path LAYOUT = Path.of("../../distribution/packages/debian/layout");
    private static final String SYSTEMCTL = "-- systemctl ";
    private static final String END = "-- end";

    /**
     * Replaces the commands that need a real machine. {@code systemctl} prints its arguments for this class, and waits
     * for a line in reply. Remote copies become local copies, and service users do not exist.
     */
    private static final String SUBSTITUTES = """
            exec 2>&1 3<&0 4>&1
            systemctl() { printf '\\n%s\\n' "-- systemctl $*" >&4; read -r reply <&3; }
            scp() { cp "$@"; }
            runuser() { shift 3; "$@"; }
            chown() { :; }
            useradd() { :; }""";

    private final String name;
    private final PathMapper pathMapper;
    private final Services services;
    private final BackgroundCommand shell;
    private int scripts;
    private int linesRead;

    Machine(String name, PathMapper pathMapper) throws IOException {
        this.name = name;
        this.pathMapper = pathMapper;
        this.services = new Services(pathMapper, name);
        Path root = Files.createDirectories(pathMapper.root(name));
        for (String directory : List.of("etc/default", "etc/systemd/system", "opt", "usr/local/bin", "var/lib/quoin")) {
            Files.createDirectories(root.resolve(directory));
        }
        new Command(List.of(LAYOUT.toString(), root.toString()))
                .run("", TIMEOUT)
                .expectSuccess();
        Path distribution = ServerProgram.underTest().executable().getParent().getParent();
        Files.createSymbolicLink(root.resolve("usr/lib/quoin"), distribution);
        shell = new Command(List.of("sh", "-e"))
                .with(
                        "PATH",
                        root.resolve("usr/local/bin") + ":" + root.resolve("usr/bin") + ":" + System.getenv("PATH"))
                .with("QUOINCTL_CONTEXTS", contexts(root).toString())
                // Test machines can be slow.
                .with("ETCDCTL_DIAL_TIMEOUT", "30s")
                .with("ETCDCTL_COMMAND_TIMEOUT", "30s")
                .background();
        shell.type(SUBSTITUTES + "\ncd '" + root + "'");
    }

    /** Writes a quoinctl context that makes the machine's own member the default endpoint. */
    private Path contexts(Path root) throws IOException {
        Path file = Files.createFile(
                root.resolve("contexts.json"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(
                file,
                "{\"version\":1,\"current\":\"own\",\"contexts\":{\"own\":{\"endpoints\":[\""
                        + pathMapper.on(name, "127.0.0.1:2379") + "\"]}}}");
    }

    /** Runs the commands of a step, compares their output with the page, and returns it. */
    String run(Step step) throws IOException {
        // Source the commands from a file, so that none of them reads later commands from stdin.
        Path script = Files.writeString(
                pathMapper.root(name).resolve("commands-" + ++scripts),
                pathMapper.on(name, String.join("\n", step.commands()) + "\n"));
        shell.type(". '" + script + "' </dev/null; printf '\\n%s\\n' '" + END + "'");
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        StringBuilder printed = new StringBuilder();
        for (String line = nextLine(deadline); !line.equals(END); line = nextLine(deadline)) {
            if (line.startsWith(SYSTEMCTL)) {
                services.control(List.of(line.substring(SYSTEMCTL.length()).split(" ")));
                shell.type("done");
            } else {
                printed.append(line).append('\n');
            }
        }
        for (String line : step.shown()) {
            assertThat(printed).containsPattern(pattern(pathMapper.on(name, line)));
        }
        return printed.toString();
    }

    private String nextLine(long deadline) {
        Duration left = Duration.ofNanos(deadline - System.nanoTime());
        assertThat(left)
                .as("time left for the commands on %s: %s", name, shell.output().soFar())
                .isPositive();
        shell.output().awaitCount(linesRead + 1, left);
        return shell.output().soFar().get(linesRead++);
    }

    private static String pattern(String shown) {
        return Arrays.stream(shown.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }

    Services services() {
        return services;
    }

    String logTail() {
        return services.logTail();
    }

    /** Stops all processes and deletes symbolic links, which JUnit would warn about during cleanup. */
    @Override
    public void close() throws IOException {
        shell.close();
        services.close();
        try (Stream<Path> files = Files.walk(pathMapper.root(name))) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }
}
