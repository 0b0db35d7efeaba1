package dev.quoin.node.check;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.TlsMaterial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The facts about the process and its machine, which a node cannot read itself. Thread-safe. The defaults describe a
 * member that has none of these resources, as in a simulation.
 */
public interface MachineFacts {
    /** Has no facts. */
    MachineFacts NONE = new MachineFacts() {};

    /** The space on the volume of a directory. The reserve of the superuser counts as neither used nor free. */
    record VolumeUse(Path directory, long usedBytes, long freeBytes) {}

    /** The failed TLS handshakes of one host on the port {@code client}, {@code peer} or {@code metrics}. */
    record Refusals(String port, String host, String reason, long count, Duration sinceLast) {}

    /** The open file descriptors, and their limit. */
    record DescriptorUse(long open, long limit) {}

    /** Returns the volumes of the data directory and the log. May wait for the disk. */
    default List<VolumeUse> volumes() {
        return List.of();
    }

    /** Returns the use of file descriptors, if it is known. May block. */
    default Optional<DescriptorUse> descriptors() {
        return Optional.empty();
    }

    /** Returns the certificates in use. */
    default Optional<TlsMaterial> tls(Authenticator.Listener listener) {
        return Optional.empty();
    }

    /** Returns true if changed certificate files were rejected. */
    default boolean hasRejectedTlsFiles(Authenticator.Listener listener) {
        return false;
    }

    /** Returns the hosts that have recently failed a TLS handshake. */
    default List<Refusals> refusedHandshakes() {
        return List.of();
    }

    /** Returns the number of connections that were closed because of a limit on their number. */
    default long refusedConnections() {
        return 0;
    }

    /** Returns the size of the live objects beyond the heap's budget. */
    default long heapExcessBytes() {
        return 0;
    }
}
