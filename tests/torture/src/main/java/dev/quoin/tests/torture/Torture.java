package dev.quoin.tests.torture;

import dev.quoin.tests.torture.machine.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The entry point of {@code quoin torture}. It checks the arguments, and repeats itself in a child JVM, which is in a
 * {@link Sandbox} if possible. The child aborts the run when its standard input closes, so the run ends in an orderly
 * way even if this process is killed.
 */
public final class Torture {
    private static final String CHILD_DIRECTORY = "quoin.torture.directory";
    private static final int INVALID = 2;

    private Torture() {}

    /** Runs the command, and exits with its exit code. */
    public static void main(String[] arguments) throws InterruptedException {
        Options options = new Options();
        CommandLine commandLine = options.commandLine();
        try {
            CommandLine.ParseResult given = commandLine.parseArgs(arguments);
            if (options.help) {
                commandLine.usage(System.out);
                return;
            }
            options.validate(given);
            System.setProperty("quoin.postgres", options.postgresBin);
            System.exit(
                    System.getProperty(CHILD_DIRECTORY) != null
                            ? runHere(options, arguments)
                            : runInChild(options, arguments));
        } catch (CommandLine.ParameterException | IllegalArgumentException e) {
            System.err.println(commandLine.getCommandName() + ": " + e.getMessage());
        } catch (IOException e) {
            System.err.println(commandLine.getCommandName() + ": " + e);
        }
        System.exit(INVALID);
    }

    private static int runHere(Options options, String[] arguments) throws IOException {
        Plan plan = new Plan(options, Sandbox.isCurrent());
        return new Run(options, plan, Path.of(System.getProperty(CHILD_DIRECTORY))).execute(List.of(arguments));
    }

    private static int runInChild(Options options, String[] arguments) throws IOException, InterruptedException {
        boolean sandboxed = Sandbox.isSupported();
        // Reject impossible options before anything is created.
        var _ = new Plan(options, sandboxed);
        Path directory = createDirectory(options);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xms64m",
                // The reference store keeps the keys of the last few large requests.
                "-Xmx" + (512 + 16L * options.largeMegabytes) + "m",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-D" + CHILD_DIRECTORY + "=" + directory,
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-Dslf4j.internal.verbosity=WARN",
                // Without this, Netty warns that the sandbox has no MAC address.
                "-Dio.netty.machineId=02:00:00:00:00:01",
                "-Dquoin.home=" + options.distribution,
                "-Dquoin.validator=" + options.validator,
                "-Dquoin.postgres=" + System.getProperty("quoin.postgres", ""),
                "-Dquoin.command=" + System.getProperty("quoin.command", "./quoin torture"),
                "-cp",
                System.getProperty("java.class.path"),
                Torture.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(sandboxed ? Sandbox.around(command, directory) : command);
        // Members ignore the defaults of an assembled distribution, which may name real directories or a real backup.
        builder.environment().put("_QUOIN_TRAINING", "true");
        Process child = builder.redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(child)));
        return child.waitFor();
    }

    private static void stop(Process child) {
        try {
            child.getOutputStream().close();
            child.onExit().join();
        } catch (IOException e) {
            // The child has already exited.
        }
    }

    private static Path createDirectory(Options options) throws IOException {
        Path directory = options.directory == null
                ? Files.createTempDirectory("quoin-torture-")
                : Files.createDirectories(options.directory);
        try (Stream<Path> files = Files.list(directory)) {
            Options.require(files.findAny().isEmpty(), "--directory " + directory + " is not empty");
        }
        // The path becomes part of LD_PRELOAD and QUOIN_JAVA_OPTS, which have no quoting.
        Path real = directory.toRealPath();
        Options.require(!real.toString().matches(".*[\\s:].*"), "--directory " + real + " contains a space or a colon");
        return real;
    }
}
