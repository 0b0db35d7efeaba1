package dev.quoin.embedded;

import dev.quoin.api.Provider;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that a member is started and restarted with.
 *
 * @param peerUrl the peer URL, or null for a standalone node, which never has peers
 * @param users the users that this member creates in a new cluster
 */
record MemberPlan(
        String name,
        Path folder,
        URI clientUrl,
        @Nullable URI peerUrl,
        List<String> flags,
        List<Provider> plugins,
        Map<String, String> users,
        Duration patience) {
    /** Returns the plan for a standalone node, which needs no peer port. */
    static MemberPlan alone(NodeBuilder<?> builder, String name, int clientPort, Path folder) {
        URI clientUrl = url(builder, clientPort);
        List<String> flags = common(builder, name, folder, clientUrl, 0);
        flags.add("--peer-transport=none");
        return new MemberPlan(
                name,
                folder,
                clientUrl,
                null,
                given(builder, flags, false),
                List.copyOf(builder.plugins),
                Map.copyOf(builder.users),
                builder.patience);
    }

    /**
     * Returns the plans for the members of a cluster.
     *
     * @param prefix the prefix of the member names, to which a number is appended
     */
    static List<MemberPlan> cluster(
            NodeBuilder<?> builder, String token, String prefix, List<Integer> clientPorts, Path folder) {
        List<URI> peerUrls =
                clientPorts.stream().map(port -> url(builder, Ports.of(0))).toList();
        String members = IntStream.range(0, peerUrls.size())
                .mapToObj(i -> prefix + (i + 1) + "=" + peerUrls.get(i))
                .collect(Collectors.joining(","));
        List<MemberPlan> plans = new ArrayList<>();
        for (int i = 0; i < peerUrls.size(); i++) {
            String name = prefix + (i + 1);
            // Directory names do not depend on member names, so that renamed members keep their data.
            Path own = folder.resolve("m" + (i + 1));
            URI clientUrl = url(builder, clientPorts.get(i));
            List<String> flags = common(builder, name, own, clientUrl, i);
            flags.addAll(List.of(
                    "--listen-peer-urls=" + peerUrls.get(i),
                    "--initial-advertise-peer-urls=" + peerUrls.get(i),
                    "--initial-cluster=" + members,
                    "--initial-cluster-token=" + token));
            plans.add(new MemberPlan(
                    name,
                    own,
                    clientUrl,
                    peerUrls.get(i),
                    given(builder, flags, true),
                    List.copyOf(builder.plugins),
                    // Only the first member creates the users, since concurrent attempts would conflict.
                    i == 0 ? Map.copyOf(builder.users) : Map.of(),
                    builder.patience));
        }
        return plans;
    }

    private static URI url(NodeBuilder<?> builder, int port) {
        return URI.create((builder.tls == null ? "http" : "https") + "://127.0.0.1:" + port);
    }

    private static List<String> common(NodeBuilder<?> builder, String name, Path folder, URI clientUrl, int number) {
        List<String> flags = new ArrayList<>(List.of(
                "--name=" + name,
                "--data-dir=" + folder,
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl));
        if (!builder.backends.isEmpty()) {
            flags.add("--backend=" + builder.backends.get(number % builder.backends.size()));
        }
        return flags;
    }

    /** Appends the TLS flags and then the application's own flags, because the last occurrence of a flag wins. */
    private static List<String> given(NodeBuilder<?> builder, List<String> flags, boolean peers) {
        QuoinTls tls = builder.tls;
        if (tls != null) {
            flags.addAll(tls.flags(peers));
        }
        flags.addAll(builder.flags);
        return List.copyOf(flags);
    }
}
