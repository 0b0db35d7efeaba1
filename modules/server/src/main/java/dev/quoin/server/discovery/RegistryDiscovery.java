package dev.quoin.server.discovery;

import dev.quoin.api.config.ConfigException;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.server.config.ClusterSource;
import dev.quoin.server.config.InitialCluster;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.plugin.Tools;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code --discovery-token} and {@code --discovery-endpoints}. The node has no client of its own, so it
 * loads quoinctl's client for this purpose.
 */
public final class RegistryDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryDiscovery.class);
    private static final String TOOL = "quoin-discovery";

    private RegistryDiscovery() {}

    /**
     * Registers this member and blocks, without a timeout, until all others have registered.
     *
     * @param home the distribution's directory
     * @throws ConfigException if the registry rejects this member or the distribution has no quoinctl
     */
    public static InitialCluster find(NodeOptions options, ClusterSource.Registry registry, Path home) {
        LOG.atInfo()
                .addKeyValue("discovery-token", registry.token())
                .addKeyValue("discovery-endpoints", registry.endpoints())
                .log("bootstrapping cluster using v3 discovery");
        ToolProvider tool = Tools.find(home.resolve("lib/ctl"), TOOL)
                .orElseThrow(() -> new ConfigException("--discovery-endpoints needs quoinctl, which this distribution"
                        + " does not include: add the quoinctl part with quoin assemble"));
        StringWriter found = new StringWriter();
        StringWriter failure = new StringWriter();
        int code = tool.run(
                new PrintWriter(found),
                new PrintWriter(failure),
                words(options, registry).toArray(String[]::new));
        if (code != 0) {
            throw failed(failure.toString());
        }
        LOG.atInfo().addKeyValue("cluster", found).log("discovery joined cluster successfully");
        InitialCluster cluster = parse(found.toString(), registry.token());
        if (cluster.hasDuplicates()) {
            throw new ConfigException("discovery cluster " + cluster + " has duplicate url");
        }
        return cluster;
    }

    private static InitialCluster parse(String text, String token) {
        try {
            return InitialCluster.parse(text, token);
        } catch (ConfigException e) {
            throw failed("discovery: invalid peer URL: " + text);
        }
    }

    private static ConfigException failed(String why) {
        return new ConfigException("failed to join discovery cluster (" + why + ")");
    }

    /** Builds the arguments for the discovery tool, which takes the same flags as quoinctl. */
    private static List<String> words(NodeOptions options, ClusterSource.Registry registry) {
        ClusterSource.Timeouts timeouts = registry.timeouts();
        ClusterSource.Tls tls = registry.tls();
        List<String> words = new ArrayList<>();
        words.add("--endpoints=" + String.join(",", registry.endpoints()));
        words.add("--dial-timeout=" + text(timeouts.dial()));
        words.add("--command-timeout=" + text(timeouts.request()));
        words.add("--keepalive-time=" + text(timeouts.keepAlive()));
        words.add("--keepalive-timeout=" + text(timeouts.keepAliveTimeout()));
        words.add("--insecure-transport=" + tls.insecureTransport());
        words.add("--insecure-skip-tls-verify=" + tls.skipVerify());
        given(words, "cert", tls.cert());
        given(words, "key", tls.key());
        given(words, "cacert", tls.authorities());
        given(words, "user", registry.user());
        given(words, "password", registry.password());
        words.add("--");
        words.add(registry.token());
        long id = new InitialMembers(
                        options.joining().cluster().texts(),
                        options.joining().cluster().token())
                .identity(options.identity().name())
                .memberId();
        words.add(Long.toHexString(id));
        words.add(options.joining().cluster().toString());
        return words;
    }

    private static void given(List<String> words, String flag, String value) {
        if (!value.isEmpty()) {
            words.add("--" + flag + "=" + value);
        }
    }

    private static String text(Duration duration) {
        return duration.toNanos() + "ns";
    }
}
