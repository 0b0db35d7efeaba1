package dev.quoin.junit;

import dev.quoin.embedded.QuoinCluster;
import dev.quoin.junit.log.LastLines;
import java.util.stream.Collectors;

/**
 * The cluster's state and recent log lines at the time of a test failure. It is attached to the failure as a suppressed
 * exception, which every test runner displays.
 */
final class ClusterAtFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private ClusterAtFailure(String message) {
        // The stack trace would be of no use, so omit it.
        super(message, null, false, false);
    }

    static ClusterAtFailure of(QuoinCluster cluster) {
        String members = cluster.states().stream().map(state -> "\n  " + state).collect(Collectors.joining());
        return new ClusterAtFailure("cluster " + cluster.name() + members + "\n"
                + LastLines.ofThisProcess().text());
    }
}
