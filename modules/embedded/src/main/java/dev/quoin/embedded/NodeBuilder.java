package dev.quoin.embedded;

import dev.quoin.api.Provider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The builder options that a server and a cluster have in common. Builders are not thread-safe.
 *
 * @param <B> the concrete builder type
 */
public abstract class NodeBuilder<B extends NodeBuilder<B>> {
    final List<String> flags = new ArrayList<>();
    final List<Provider> plugins = new ArrayList<>();
    final Map<String, String> users = new LinkedHashMap<>();
    List<String> backends = List.of();

    @Nullable
    QuoinTls tls;

    @Nullable
    Path dataFolder;

    Duration patience = Duration.ofSeconds(60);

    NodeBuilder() {}

    abstract B self();

    /**
     * Sets the storage backend. The default is {@code rocksdb}. If several names are given, they are assigned to the
     * members round-robin. A backend must be on the class path or be added with {@link #plugin}.
     */
    public B backend(String... names) {
        backends = List.of(names);
        return self();
    }

    /**
     * Adds a plugin, which need not be listed in {@code META-INF/services}. To use the plugin, select it with the usual
     * flags.
     */
    public B plugin(Provider provider) {
        plugins.add(provider);
        return self();
    }

    /** Enables TLS for client and peer connections. */
    public B tls(QuoinTls certificates) {
        tls = certificates;
        return self();
    }

    /**
     * Enables authentication and adds a user who can read and write all keys. The user {@code root} has all
     * permissions. Pass an empty password if the user authenticates in another way: with a certificate, or with a token
     * that a plugin verifies.
     */
    public B user(String name, String password) {
        users.put(name, password);
        return self();
    }

    /**
     * Sets the data directory, whose contents are kept after close. By default, the data is stored in a temporary
     * directory that is deleted on close.
     */
    public B dataFolder(Path folder) {
        dataFolder = folder;
        return self();
    }

    /** Adds command-line flags, such as {@code --auto-compaction-retention=1}. They override other builder settings. */
    public B flags(String... more) {
        flags.addAll(List.of(more));
        return self();
    }

    /** Sets how long a starting member waits for the other members. The default is one minute. */
    public B patience(Duration limit) {
        patience = limit;
        return self();
    }
}
