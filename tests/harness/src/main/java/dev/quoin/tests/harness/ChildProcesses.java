package dev.quoin.tests.harness;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Kills the remaining child processes when this JVM shuts down. */
final class ChildProcesses {

    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly), "end processes"));
    }

    private ChildProcesses() {}

    static Process watch(Process process) {
        RUNNING.add(process);
        process.onExit().thenAccept(RUNNING::remove);
        return process;
    }
}
