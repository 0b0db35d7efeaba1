package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The JDK whose jlink builds the runtime of the new distribution. The runtime bundled with a distribution has no jlink,
 * so the launcher runs {@code quoin assemble} on a full JDK.
 */
record Jdk(Path home) {
    /** Returns the JDK that runs this process. */
    static Jdk running() {
        Jdk jdk = new Jdk(Path.of(System.getProperty("java.home")));
        if (!Files.isExecutable(jdk.home.resolve("bin/jlink"))) {
            throw new ConfigException(
                    "quoin assemble needs a JDK with jlink, which " + jdk.home + " lacks: set JAVA_HOME to a full JDK");
        }
        return jdk;
    }

    /** Returns true if this machine can run the program, natively or through an emulator. */
    static boolean runs(Path program) {
        try {
            run(program.toString(), "-version");
            return true;
        } catch (IOException | ConfigException e) {
            return false;
        }
    }

    /**
     * Runs a JDK tool.
     *
     * @return the tool's output
     * @throws ConfigException with the last line of output, if the tool fails
     */
    String run(String tool, List<String> arguments) throws IOException {
        List<String> words =
                new ArrayList<>(List.of(home.resolve("bin").resolve(tool).toString()));
        // The tools run for only seconds, so C1 alone needs the least CPU time.
        words.add("-J-XX:TieredStopAtLevel=1");
        words.addAll(arguments);
        ProcessBuilder command = new ProcessBuilder(words);
        // An agent or a collector that is meant for members can conflict with a tool's own options.
        command.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS"));
        return run(command);
    }

    static String run(String... words) throws IOException {
        return run(new ProcessBuilder(words));
    }

    static String run(ProcessBuilder command) throws IOException {
        return run(command, _ -> {});
    }

    /** Runs a command, and passes each line of its output to the reader, even if the command fails. */
    static String run(ProcessBuilder command, Consumer<String> reader) throws IOException {
        Process process = command.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String toolOutput = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        toolOutput.lines().forEach(reader);
        try {
            if (process.waitFor() == 0) {
                return toolOutput;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new ConfigException(toolOutput
                .strip()
                .lines()
                .filter(line -> !line.startsWith("Error: Could not create") && !line.startsWith("Error: A fatal"))
                .reduce((first, last) -> last)
                .orElse(command.command().getFirst() + " failed"));
    }
}
