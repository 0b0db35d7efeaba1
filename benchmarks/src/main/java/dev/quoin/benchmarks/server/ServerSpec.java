package dev.quoin.benchmarks.server;

import java.nio.file.Path;
import java.util.List;

/**
 * A server that accepts etcd's flags.
 *
 * @param label its name in the report
 * @param executable the program to start
 * @param flags its flags, other than the data directory and addresses
 * @param tls whether client and peer connections use TLS
 */
public record ServerSpec(String label, Path executable, List<String> flags, boolean tls) {
    /** Copies the flags. */
    public ServerSpec {
        flags = List.copyOf(flags);
    }

    /** Returns true if the label starts with "etcd". The first such server is the default baseline. */
    public boolean isEtcd() {
        return label.startsWith("etcd");
    }
}
