package dev.quoin.tests.torture.service;

import dev.quoin.tests.torture.machine.Network;
import java.util.Map;
import java.util.Set;

/** The servers that store a cluster's shared log. One thread at a time controls them. */
public interface LogService extends AutoCloseable {
    /** Starts the servers. The caller must close the service even if this fails. */
    void start();

    /** Empties the log for a new cluster. No member may be running. */
    void reset();

    /** Returns the given member flags, completed with the service's address. */
    Map<String, String> complete(Map<String, String> flags);

    /** Returns the JVM options that members need to reach the service. */
    default String javaOptions() {
        return "";
    }

    /** Kills the server that accepts writes, and returns the action that restarts it. */
    Runnable crash();

    /** Returns the servers' numbers in the {@link Network}. */
    default Set<Integer> hosts() {
        return Set.of(Network.LOG_SERVICE);
    }

    @Override
    void close();
}
