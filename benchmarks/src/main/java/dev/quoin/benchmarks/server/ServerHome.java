package dev.quoin.benchmarks.server;

import dev.quoin.benchmarks.http2.GrpcConnector;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The directory and addresses of one cluster. They stay the same when the cluster restarts within a round. Closing this
 * object deletes the directory.
 */
public final class ServerHome implements AutoCloseable {
    private static final String NAME = "bench";
    private static final int FIRST_PORT = 10_000;
    /** The start of Linux's ephemeral port range. */
    private static final int EPHEMERAL_PORTS = 32_768;

    /** Large enough for any benchmark, and below the default size limit of the LMDB backend. */
    private static final long LARGE_QUOTA_BYTES = 60L << 30;

    private final ServerSpec spec;
    private final List<String> prefix;
    private final boolean likeKubeadm;
    private final Path directory;
    private final @Nullable Certificate certificate;
    private final List<InetSocketAddress> clients = new ArrayList<>();
    private final List<InetSocketAddress> peers = new ArrayList<>();

    /** Chooses the members' ports and creates an empty directory under {@code parent}. */
    public ServerHome(ServerSpec spec, Path parent, int members) throws IOException {
        this(spec, parent, members, List.of(), false);
    }

    private ServerHome(ServerSpec spec, Path parent, int members, List<String> prefix, boolean likeKubeadm)
            throws IOException {
        this.spec = spec;
        this.prefix = List.copyOf(prefix);
        this.likeKubeadm = likeKubeadm;
        for (int i = 0; i < members; i++) {
            clients.add(freeAddress());
            peers.add(freeAddress());
        }
        // Use an absolute path, because this is also the servers' working directory.
        directory = Files.createTempDirectory(parent.toAbsolutePath(), "quoin-bench-" + spec.label() + "-");
        certificate = spec.tls() ? Certificate.in(directory) : null;
    }

    /**
     * Creates a cluster with a large quota whose members require certificates from clients and peers, as under kubeadm.
     *
     * @param prefix the command that runs each member, or an empty list
     */
    public static ServerHome likeKubeadm(ServerSpec spec, Path parent, int members, List<String> prefix)
            throws IOException {
        ServerSpec withTls = new ServerSpec(spec.label(), spec.executable(), spec.flags(), true);
        return new ServerHome(withTls, parent, members, prefix, true);
    }

    /** Makes the connector's new connections present a certificate that the members trust. Requires TLS. */
    public void authenticate(GrpcConnector connector) throws IOException {
        Certificate trusted = Objects.requireNonNull(certificate);
        connector.tls(trusted.certificate(), trusted.key());
    }

    /**
     * Returns an address with a free port. The port is below the ephemeral range, so that no outgoing connection can
     * take it while the server restarts.
     */
    private InetSocketAddress freeAddress() throws IOException {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(FIRST_PORT, EPHEMERAL_PORTS);
            try (ServerSocket socket = new ServerSocket(port, 1, loopback)) {
                InetSocketAddress address = new InetSocketAddress(loopback, socket.getLocalPort());
                if (!clients.contains(address) && !peers.contains(address)) {
                    return address;
                }
            } catch (BindException taken) {
                // Try another port.
            }
        }
    }

    ServerSpec spec() {
        return spec;
    }

    int members() {
        return clients.size();
    }

    List<InetSocketAddress> clients() {
        return clients;
    }

    /** Returns the peer port of each member. */
    public List<Integer> peerPorts() {
        return peers.stream().map(InetSocketAddress::getPort).toList();
    }

    boolean hasPrefix() {
        return !prefix.isEmpty();
    }

    Path log(int member) {
        return directory.resolve("server-" + member + ".log");
    }

    Path directory() {
        return directory;
    }

    private Path data() {
        return directory.resolve("data");
    }

    /** Returns the command that starts a member. */
    public List<String> command(int member) {
        String clientUrl = url(clients.get(member));
        String peerUrl = url(peers.get(member));
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(
                spec.executable().toString(),
                "--name=" + NAME + member,
                "--data-dir=" + data().resolve(NAME + member),
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl,
                "--initial-cluster=" + initialCluster()));
        if (certificate != null) {
            command.addAll(certificate.flags());
            if (likeKubeadm) {
                command.addAll(List.of(
                        "--trusted-ca-file=" + certificate.certificate(),
                        "--client-cert-auth=true",
                        "--peer-client-cert-auth=true",
                        "--snapshot-count=10000",
                        "--quota-backend-bytes=" + LARGE_QUOTA_BYTES));
            }
        }
        command.addAll(spec.flags());
        return command;
    }

    private String initialCluster() {
        return IntStream.range(0, members())
                .mapToObj(member -> NAME + member + "=" + url(peers.get(member)))
                .collect(Collectors.joining(","));
    }

    private String url(InetSocketAddress address) {
        return (spec.tls() ? "https" : "http") + "://127.0.0.1:" + address.getPort();
    }

    /** Returns the disk space that the data of all members occupies. */
    public long bytesOnDisk() throws IOException {
        return Directories.bytesOnDisk(data());
    }

    @Override
    public void close() throws IOException {
        Directories.delete(directory);
    }
}
