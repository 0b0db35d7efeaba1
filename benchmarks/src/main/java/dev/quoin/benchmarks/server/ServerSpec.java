package dev.quoin.benchmarks.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A server that accepts etcd's flags.
 *
 * @param label its name in the report
 * @param executable the program to start
 * @param flags its flags, other than the data directory and addresses
 * @param tls whether client and peer connections use TLS
 */
public record ServerSpec(String label, Path executable, List<String> flags, boolean tls, Conditions conditions) {
    /** Copies the flags. */
    public ServerSpec {
        flags = List.copyOf(flags);
    }

    /** Creates a server without limits or delays. */
    public ServerSpec(String label, Path executable, List<String> flags, boolean tls) {
        this(label, executable, flags, tls, Conditions.NONE);
    }

    public ServerSpec under(Conditions others) {
        return new ServerSpec(label, executable, flags, tls || others.mutualTls(), others);
    }

    public ServerSpec withTls() {
        return new ServerSpec(label, executable, flags, true, conditions);
    }

    /** Returns the first of the named programs that is in the server's directory. */
    public Optional<Path> tool(String... names) {
        return Stream.of(names)
                .map(executable::resolveSibling)
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Returns true if the label starts with "etcd". The first such server is the default baseline. */
    public boolean isEtcd() {
        return label.startsWith("etcd");
    }
}
