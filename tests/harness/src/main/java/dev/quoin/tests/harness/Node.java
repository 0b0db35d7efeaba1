package dev.quoin.tests.harness;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A running server process. Its log shows when it is ready. Closing this object kills the process. */
public final class Node implements AutoCloseable {

    private static final Duration START = Duration.ofSeconds(60);
    private static final Duration STOP = Duration.ofSeconds(30);

    private final NodeSpec spec;
    private final Process process;
    private final OutputLines log;

    Node(NodeSpec spec, Process process) {
        this.spec = spec;
        this.process = process;
        String name = spec.program().kind() + " " + process.pid();
        this.log = new OutputLines("log of " + name, process.getErrorStream(), MemberLogs.create(process.pid()));
        new OutputLines("output of " + name, process.getInputStream());
    }

    /**
     * Waits until the node serves clients.
     *
     * @throws AssertionError with the log, if the node exits first or is not ready within 1 minute
     */
    public void awaitReady() {
        awaitReady(START);
    }

    /** Waits up to the timeout until the node serves clients. */
    public void awaitReady(Duration timeout) {
        log.awaitLine(line -> line.contains("ready to serve client requests"), timeout, "the ready message");
    }

    public NodeSpec spec() {
        return spec;
    }

    public Ports ports() {
        return spec.ports();
    }

    /** Returns the node's log. */
    public OutputLines log() {
        return log;
    }

    /** Returns the last 20 log lines, for failure messages. */
    public String logTail() {
        List<String> lines = log.soFar();
        return "  " + String.join("\n  ", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    }

    public long pid() {
        return process.pid();
    }

    /** Creates a client for this node. */
    public ApiClient client() {
        return new ApiClient(ports());
    }

    // The methods below use the process handle, because Process.destroy also closes the pipes and loses the last log
    // lines.

    /** Kills the node with SIGKILL and waits until it is gone. */
    public void kill() {
        process.toHandle().destroyForcibly();
        awaitEnd();
    }

    /** Sends SIGKILL and returns at once. */
    public void killWithoutWaiting() {
        process.toHandle().destroyForcibly();
    }

    /**
     * Sends SIGTERM and waits for the node to exit.
     *
     * @return the exit code, which is 143 if the signal ended the process
     */
    public int terminate() {
        process.toHandle().destroy();
        awaitEnd();
        return process.exitValue();
    }

    /** Waits for the node to exit. */
    public void awaitEnd() {
        try {
            if (!process.waitFor(STOP.toMillis(), TimeUnit.MILLISECONDS)) {
                process.toHandle().destroyForcibly();
                throw new AssertionError("did not exit within " + STOP + ": " + spec.program() + "\n  "
                        + String.join("\n  ", log.soFar()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for the end of " + spec.program(), e);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the exit code. The process must have exited. */
    public int exitCode() {
        return process.exitValue();
    }

    @Override
    public void close() {
        process.toHandle().destroyForcibly();
        awaitEnd();
    }
}
