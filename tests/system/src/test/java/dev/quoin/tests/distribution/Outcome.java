package dev.quoin.tests.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The exit code and output of a finished process. */
record Outcome(int exitCode, String output, String errors) {
    /** The timeout only guards against a hang. It is not a performance requirement. */
    private static final long TIMEOUT_SECONDS = 60;

    static Outcome of(ProcessBuilder command) throws IOException, InterruptedException {
        return of(command, TIMEOUT_SECONDS);
    }

    static Outcome of(ProcessBuilder command, long timeoutSeconds) throws IOException, InterruptedException {
        Path output = Files.createTempFile("quoin-it", ".out");
        Path errors = Files.createTempFile("quoin-it", ".err");
        try {
            Process process = command.redirectOutput(output.toFile())
                    .redirectError(errors.toFile())
                    .start();
            if (!process.waitFor(timeoutSeconds, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
                throw new AssertionError(command.command() + " did not exit; stderr: " + Files.readString(errors));
            }
            return new Outcome(process.exitValue(), Files.readString(output, UTF_8), Files.readString(errors, UTF_8));
        } finally {
            Files.delete(output);
            Files.delete(errors);
        }
    }

    /** Returns the lines on standard error, excluding JSON log lines. */
    List<String> messages() {
        return errors.lines().filter(line -> !line.startsWith("{")).toList();
    }
}
