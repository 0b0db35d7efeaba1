package dev.quoin.tests.harness.kubernetes;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A process of the control plane. Closing it kills the process and waits until it has exited. */
public final class Component implements AutoCloseable {
    private final String name;
    private final BackgroundCommand command;
    private final Optional<ProcessHandle> process;

    Component(Path program, List<String> flags) {
        name = String.valueOf(program.getFileName());
        command = new Command(Stream.concat(Stream.of(program.toString()), flags.stream())
                        .toList())
                .background();
        process = ProcessHandle.of(command.pid());
    }

    public String name() {
        return name;
    }

    public long pid() {
        return command.pid();
    }

    public boolean isAlive() {
        return process.filter(ProcessHandle::isAlive).isPresent();
    }

    /** Returns the log lines so far. */
    public List<String> log() {
        return command.errors().soFar();
    }

    /**
     * Waits until the process logs a text.
     *
     * @throws AssertionError with the log, if the process exits first
     */
    void awaitLog(String text) {
        command.errors()
                .awaitLine(line -> line.contains(text), KubernetesControlPlane.START_TIMEOUT, "the start of " + name);
    }

    @Override
    public void close() {
        command.close();
        process.ifPresent(handle -> handle.onExit().join());
    }
}
