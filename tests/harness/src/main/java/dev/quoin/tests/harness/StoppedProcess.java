package dev.quoin.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Keeps a node suspended with SIGSTOP until this object is closed. */
public final class StoppedProcess implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_NANOS = 1_000_000;

    private final Node node;

    private StoppedProcess(Node node) {
        this.node = node;
    }

    /** Suspends a node and waits until all its threads have stopped. */
    public static StoppedProcess of(Node node) {
        signal("-STOP", node);
        StoppedProcess stopped = new StoppedProcess(node);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!stopped.allThreadsStopped()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("still running " + TIMEOUT + " after SIGSTOP");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return stopped;
    }

    private boolean allThreadsStopped() {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + node.pid() + "/task"))) {
            return threads.allMatch(StoppedProcess::isStopped);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads the state field in {@code stat}, which follows the parenthesized thread name. */
    private static boolean isStopped(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2) == 'T';
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void signal(String signal, Node node) {
        new Command(List.of("kill", signal, Long.toString(node.pid())))
                .run("", TIMEOUT)
                .expectSuccess();
    }

    @Override
    public void close() {
        signal("-CONT", node);
    }
}
