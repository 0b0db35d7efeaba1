package dev.quoin.tests.torture.machine;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A server process whose output is appended to a file. */
public final class Daemon {
    private final BackgroundCommand command;
    private final Optional<ProcessHandle> process;

    /** Starts the server, without waiting until it is ready. */
    public Daemon(Command server, Path log) {
        // Descriptor 3 keeps the pipe open until the server and its children have exited.
        command = server.through(List.of("sh", "-c", "exec \"$@\" 3>&1 >>\"$0\" 2>&1", log.toString()))
                .background();
        process = ProcessHandle.of(command.pid());
    }

    public boolean isAlive() {
        return process.filter(ProcessHandle::isAlive).isPresent();
    }

    /** Sends a signal, such as {@code STOP}, to the server and its descendants. */
    public void signal(String name) {
        family().forEach(member -> Shell.succeeds("kill -s \"$1\" \"$2\"", name, member.pid()));
    }

    /** Kills the server and its descendants, and waits until they have exited. */
    public void kill() {
        family().forEach(ProcessHandle::destroyForcibly);
        command.output().toEnd(Shell.TIMEOUT);
    }

    private List<ProcessHandle> family() {
        return process.filter(ProcessHandle::isAlive).stream()
                .flatMap(server -> Stream.concat(Stream.of(server), server.descendants()))
                .toList();
    }
}
