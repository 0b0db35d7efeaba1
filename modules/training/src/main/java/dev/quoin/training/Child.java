package dev.quoin.training;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A child process of the training run, and the file that receives its output. */
record Child(String name, Process process, Path log) {
    private static final int TERMINATED = 143;

    String output() throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    /** Waits for a condition. Fails if the process exits or the wait times out. */
    void await(String action, PollingWait.Condition condition) throws IOException {
        if (!PollingWait.await(PollingWait.LIMIT, () -> !process.isAlive() || condition.holds())
                || !process.isAlive()) {
            throw failure("did not " + action);
        }
    }

    void awaitSuccess() throws IOException {
        awaitExit(0);
    }

    /** Stops the process with SIGTERM, as an operator would. */
    void stop() throws IOException {
        process.destroy();
        awaitExit(TERMINATED);
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    private void awaitExit(int expected) throws IOException {
        if (!PollingWait.await(PollingWait.LIMIT, () -> !process.isAlive())) {
            throw failure("did not exit");
        }
        if (process.exitValue() != expected) {
            throw failure("exited with code " + process.exitValue());
        }
    }

    private IOException failure(String what) throws IOException {
        return new IOException(output() + "make-cache: " + name + " " + what);
    }
}
