package dev.quoin.testkit.node;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * Starts nodes in this process. The artifact {@code quoin-junit} provides an implementation, which the JDK's
 * ServiceLoader finds.
 */
public interface NodeLauncher {
    /**
     * Starts a single-member cluster and waits until it serves requests.
     *
     * @param dataFolder the data directory, which may hold data from an earlier start
     * @param plugin a plugin to make available in addition to those on the class or module path; select it with
     *     {@code flags}
     * @param flags the command-line flags
     * @param users the users to create, without passwords; if there are any, all other callers are denied
     */
    LaunchedNode start(Path dataFolder, Provider plugin, List<String> flags, Set<String> users);

    /** Returns the available launcher, or skips the test if there is none. */
    static NodeLauncher required() {
        Optional<NodeLauncher> found = ServiceLoader.load(NodeLauncher.class, NodeLauncher.class.getClassLoader())
                .findFirst();
        assumeTrue(found.isPresent(), "no node is started: quoin-junit is not on the test path");
        return found.get();
    }

    /** Returns the flags that give a provider its configuration. */
    static List<String> flags(Provider provider, Map<String, String> config) {
        ConfigSpec spec = provider.configSpec();
        return config.entrySet().stream()
                .map(entry ->
                        "--" + spec.key(entry.getKey()).orElseThrow().flag(provider.name()) + "=" + entry.getValue())
                .toList();
    }
}
