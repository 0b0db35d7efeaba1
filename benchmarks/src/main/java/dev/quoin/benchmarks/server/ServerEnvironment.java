package dev.quoin.benchmarks.server;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the benchmark's servers away from the directories, backup and log service of a real member on this machine. */
public final class ServerEnvironment {
    private static final Set<String> KEPT = Set.of("QUOIN_PLUGIN_DIR", "QUOIN_MEMORY", "QUOIN_JAVA_OPTS");
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private ServerEnvironment() {}

    /** Removes the caller's server settings, and makes Quoin ignore the defaults of an assembled distribution. */
    public static ProcessBuilder isolate(ProcessBuilder process) {
        for (String name : List.copyOf(process.environment().keySet())) {
            if ((name.startsWith("QUOIN_") || name.startsWith("ETCD_")) && !KEPT.contains(name)) {
                process.environment().remove(name);
                if (REPORTED.add(name)) {
                    System.err.println(
                            "bench: the servers do not inherit " + name + "; pass settings with --server-flag");
                }
            }
        }
        process.environment().put("_QUOIN_TRAINING", "true");
        return process;
    }
}
