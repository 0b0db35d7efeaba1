package dev.quoin.benchmarks.server;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    private final ServerSpec spec;
    private final Path directory;
    private final @Nullable Certificate certificate;
    private final List<InetSocketAddress> clients = new ArrayList<>();
    private final List<InetSocketAddress> peers = new ArrayList<>();

    /** Chooses the members' ports and creates an empty directory under {@code parent}. */
    public ServerHome(ServerSpec spec, Path parent, int members) throws IOException {
        this.spec = spec;
        for (int i = 0; i < members; i++) {
            clients.add(freeAddress());
            peers.add(freeAddress());
        }
        // Use an absolute path, because this is also the servers' working directory.
        directory = Files.createTempDirectory(parent.toAbsolutePath(), "quoin-bench-" + spec.label() + "-");
        certificate = spec.tls() ? Certificate.in(directory) : null;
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

    Path log(int member) {
        return directory.resolve("server-" + member + ".log");
    }

    Path directory() {
        return directory;
    }

    private Path data() {
        return directory.resolve("data");
    }

    List<String> command(int member) {
        String clientUrl = url(clients.get(member));
        String peerUrl = url(peers.get(member));
        List<String> command = new ArrayList<>(List.of(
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
