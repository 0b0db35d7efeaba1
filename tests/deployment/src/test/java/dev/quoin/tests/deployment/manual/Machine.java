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
 * Simulates a machine from the manual. A directory is its root, with Quoin in {@code /opt/quoin}. One shell stays open,
 * so that variables persist between steps, and exits when a command fails.
 */
final class Machine implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final String name;
    private final PathMapper pathMapper;
    private final Services services;
    private final BackgroundCommand shell;
    private int typed;

    Machine(String name, PathMapper pathMapper) throws IOException {
        this.name = name;
        this.pathMapper = pathMapper;
        this.services = new Services(pathMapper, name);
        Path root = Files.createDirectories(pathMapper.root(name));
        for (String directory : List.of("bin", "etc/default", "etc/quoin", "opt", "var/lib", "../backup")) {
            Files.createDirectories(root.resolve(directory));
        }
        Path distribution = ServerProgram.underTest().executable().getParent().getParent();
        Files.createSymbolicLink(root.resolve("opt/quoin"), distribution);
        // Remote copies become local copies. Service users do not exist here, so chown does nothing.
        Files.createSymbolicLink(root.resolve("bin/scp"), Path.of("/bin/cp"));
        Files.createSymbolicLink(root.resolve("bin/chown"), Path.of("/bin/true"));
        shell = new Command(List.of("sh", "-e"))
                .with("PATH", root.resolve("bin") + ":" + root.resolve("opt/quoin/bin") + ":" + System.getenv("PATH"))
                .with("QUOINCTL_CONTEXTS", contexts(root).toString())
                // Test machines can be slow.
                .with("ETCDCTL_DIAL_TIMEOUT", "30s")
                .with("ETCDCTL_COMMAND_TIMEOUT", "30s")
                .background();
        shell.type("exec 2>&1; cd '" + root + "'");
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

    /** Runs the commands of a step and compares their output with the page. */
    void run(Step step) throws IOException {
        StringBuilder commands = new StringBuilder();
        int before = shell.output().soFar().size();
        for (String line : step.commands()) {
            if (line.startsWith("systemctl ")) {
                type(commands.toString());
                commands.setLength(0);
                String[] words = line.split("\\s+");
                services.control(words[1], words[2]);
            } else {
                commands.append(line).append('\n');
            }
        }
        type(commands.toString());
        List<String> output = shell.output().soFar();
        String printed = String.join("\n", output.subList(before, output.size()));
        for (String line : step.shown()) {
            assertThat(printed).containsPattern(pattern(pathMapper.on(name, line)));
        }
    }

    private static String pattern(String shown) {
        return Arrays.stream(shown.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }

    /** Sources the commands from a file, so that none of them reads later commands from stdin. */
    private void type(String commands) throws IOException {
        String end = "-- end of " + ++typed;
        Path file =
                Files.writeString(pathMapper.root(name).resolve("commands-" + typed), pathMapper.on(name, commands));
        shell.type(". '" + file + "' </dev/null");
        shell.type("echo '" + end + "'");
        shell.output().awaitLine(end::equals, TIMEOUT, "the end of these commands on " + name + ":\n" + commands);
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
