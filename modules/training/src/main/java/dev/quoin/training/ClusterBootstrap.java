package dev.quoin.training;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Bootstraps a new cluster. Only one member's JVM is recorded for the AOT cache; that member comes first in the
 * returned list.
 *
 * @param flags the flags that select plugins
 * @param tls the certificate for the peer connections and a second client port, or null to use no TLS
 */
record ClusterBootstrap(
        Workspace work, List<String> flags, @Nullable Tls tls) {
    private static final int ATTEMPTS = 3;

    /** The unrecorded members run for only seconds, so compiling with C1 alone is cheapest. */
    private static final Map<String, String> UNRECORDED = Map.of("QUOIN_JAVA_OPTS", "-XX:TieredStopAtLevel=1");

    List<Member> one() throws IOException {
        return List.of(Member.whenServing(start(List.of("--listen-peer-urls=" + peerUrl(0)), recorded()), tls));
    }

    /** Starts a three-member cluster, or a single member if the plugins cannot form one. */
    List<Member> three() throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return three(freePorts());
            } catch (IOException e) {
                work.killAll();
                // Peer ports are chosen in advance, so another program may take one first. Retry in that case.
                if (attempt == ATTEMPTS || !String.valueOf(e.getMessage()).contains("already in use")) {
                    List<Member> alone = one();
                    work.warn("cannot start a three-member cluster; training the AOT cache on a single member", e);
                    return alone;
                }
            }
        }
    }

    /**
     * Starts three members, one after another. The recorded member starts second, so it finds one peer up and one peer
     * down. The third member then starts and contacts the recorded member.
     */
    private List<Member> three(List<Integer> ports) throws IOException {
        String token = UUID.randomUUID().toString();
        Child early = start(founder(1, ports, token), UNRECORDED);
        early.await("listen for peers", () -> listens(ports.get(1)));
        Child recorded = start(founder(0, ports, token), recorded());
        recorded.await("listen for peers", () -> listens(ports.get(0)));
        Child late = start(founder(2, ports, token), UNRECORDED);
        return List.of(
                Member.whenServing(recorded, tls), Member.whenServing(early, tls), Member.whenServing(late, tls));
    }

    private static boolean listens(int port) {
        try (Socket probe = new Socket(InetAddress.ofLiteral(Member.HOST), port)) {
            return probe.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private String peerUrl(int port) {
        return tls == null ? Member.url(port) : Member.tlsUrl(port);
    }

    private List<String> founder(int index, List<Integer> ports, String token) {
        String url = peerUrl(ports.get(index));
        return List.of(
                "--name=m" + index,
                "--listen-peer-urls=" + url,
                "--initial-advertise-peer-urls=" + url,
                "--initial-cluster=m0=%s,m1=%s,m2=%s"
                        .formatted(ports.stream().map(this::peerUrl).toArray()),
                "--initial-cluster-token=" + token,
                // Favor the recorded member in the election, because only the first leader runs the code that sets the
                // cluster version.
                "--election-timeout=" + (index == 0 ? 1000 : 20_000),
                // kubeadm enables this check.
                "--feature-gates=InitialCorruptCheck=true",
                // The training removes members so soon after startup that the strict check would reject the removal.
                "--strict-reconfig-check=false");
    }

    /**
     * Returns the environment variables for the recorded member. They enable the GC log, so that the training can see
     * when the member releases memory, and name a directory in which the member runs the other backends.
     */
    private Map<String, String> recorded() {
        Map<String, String> given = System.getenv();
        String options = given.getOrDefault("QUOIN_JAVA_OPTS", given.getOrDefault("JAVA_OPTS", ""));
        Map<String, String> variables = new HashMap<>(Workspace.RECORD);
        variables.put("QUOIN_JAVA_OPTS", options + " -Xlog:gc");
        variables.put("_QUOIN_TRAINING_STORES", work.newFolder().toString());
        return variables;
    }

    private Child start(List<String> own, Map<String, String> variables) throws IOException {
        List<String> arguments = new ArrayList<>(flags);
        arguments.addAll(own);
        String clientUrls = Member.url(0);
        if (tls != null) {
            arguments.addAll(tls.flags());
            clientUrls += "," + Member.tlsUrl(0);
        }
        arguments.addAll(List.of(
                "--data-dir=" + work.newFolder(),
                "--listen-client-urls=" + clientUrls,
                "--advertise-client-urls=" + Member.url(0),
                "--log-level=info"));
        return work.start("quoin", arguments, variables);
    }

    private static List<Integer> freePorts() throws IOException {
        InetAddress host = InetAddress.ofLiteral(Member.HOST);
        try (ServerSocket first = new ServerSocket(0, 1, host);
                ServerSocket second = new ServerSocket(0, 1, host);
                ServerSocket third = new ServerSocket(0, 1, host)) {
            return List.of(first.getLocalPort(), second.getLocalPort(), third.getLocalPort());
        }
    }
}
