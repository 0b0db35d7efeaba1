package dev.quoin.testkit.peer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.testkit.peer.EtcdHttp.Head;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A fake etcd member that implements only the peer protocol. It serves the routes under {@code /raft}, and sends
 * requests to the same routes on its peers. The test controls every byte that the fake sends, and can therefore inject
 * any fault.
 */
public final class EtcdNeighbour implements AutoCloseable {
    private final long cluster;
    private final long id;
    private final ServerSocket listening;
    private final Thread acceptor;
    private final Set<Socket> accepted = ConcurrentHashMap.newKeySet();
    /** The streams that the other member reads, one queue per route. */
    final BlockingQueue<EtcdHttp> messages = new LinkedBlockingQueue<>();

    final BlockingQueue<EtcdHttp> appends = new LinkedBlockingQueue<>();
    /** The bodies of messages that were posted to {@code /raft} instead of being sent on a stream. */
    final BlockingQueue<byte[]> posts = new LinkedBlockingQueue<>();

    final BlockingQueue<byte[]> snapshots = new LinkedBlockingQueue<>();
    /** If not empty, stream requests are answered with this status instead of 200. */
    volatile String refusal = "";

    volatile String version = "3.7.1";
    volatile int snapshotStatus = 204;

    /** Creates the member and starts listening. */
    public EtcdNeighbour(long cluster, long id) {
        this.cluster = cluster;
        this.id = id;
        try {
            listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        acceptor = Thread.ofVirtual().name("etcd-neighbour").start(this::accept);
    }

    /** Returns the listen URL. */
    public URI url() {
        return URI.create("http://127.0.0.1:" + listening.getLocalPort());
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket socket = listening.accept();
                accepted.add(socket);
                Thread.ofVirtual().name("etcd-neighbour-connection").start(() -> serve(socket));
            } catch (IOException e) {
                // The server socket was closed.
            }
        }
    }

    private void serve(Socket socket) {
        try {
            EtcdHttp connection = new EtcdHttp(socket);
            for (boolean goesOn = true; goesOn; ) {
                Head head = connection.head();
                goesOn = answer(connection, head);
            }
        } catch (EOFException | SocketException e) {
            // The peer closed the connection.
        } catch (IOException | RuntimeException e) {
            closeQuietly(socket);
        }
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // Ignore the error, because the socket is no longer used.
        }
    }

    /** Handles a request. Returns false if the connection was closed or handed over to the test. */
    private boolean answer(EtcdHttp connection, Head head) throws IOException {
        String path = head.word(1);
        if (!head.line().endsWith("HTTP/1.1")) {
            // Go's HTTP server responds like this to an HTTP/2 preface.
            connection.write("HTTP/1.1 400 Bad Request", "Connection: close", "Content-Length: 0");
            connection.close();
            return false;
        }
        if (path.startsWith("/raft/stream/")) {
            return stream(connection, path.startsWith("/raft/stream/msgapp/") ? appends : messages);
        }
        byte[] body = connection.body(head);
        switch (path) {
            case "/raft" -> {
                posts.add(body);
                connection.write("HTTP/1.1 204 No Content");
            }
            case "/raft/snapshot" -> {
                snapshots.add(body);
                connection.write("HTTP/1.1 " + snapshotStatus + " x", "Content-Length: 0");
            }
            case "/raft/probing" -> {
                connection.write("HTTP/1.1 200 OK", "Content-Length: 11");
                connection.write("{\"OK\":true}".getBytes(ISO_8859_1));
            }
            default -> connection.write("HTTP/1.1 404 Not Found", "Content-Length: 0");
        }
        return true;
    }

    private boolean stream(EtcdHttp connection, BlockingQueue<EtcdHttp> streams) throws IOException {
        String refused = refusal;
        String about = "X-Server-Version: " + version;
        if (!refused.isEmpty()) {
            connection.write("HTTP/1.1 " + refused, about, "Content-Length: 0");
            return true;
        }
        connection.write("HTTP/1.1 200 OK", about, "Connection: close");
        streams.add(connection);
        return false;
    }

    /** Dials another member as etcd does, and requests a stream. */
    public EtcdHttp dial(URI other, String route, long to) throws IOException {
        EtcdHttp connection = connect(other);
        connection.write("GET /raft/stream/" + route + "/" + Long.toHexString(id) + " HTTP/1.1", headers(cluster, to));
        return connection;
    }

    /** Sends a body to a route. */
    public EtcdHttp post(URI other, String path, byte[] body) throws IOException {
        EtcdHttp connection = connect(other);
        String[] headers = headers(cluster, 0);
        headers[headers.length - 1] = "Content-Length: " + body.length;
        connection.write("POST " + path + " HTTP/1.1", headers);
        connection.write(body);
        return connection;
    }

    static EtcdHttp connect(URI other) throws IOException {
        return new EtcdHttp(new Socket(other.getHost(), other.getPort()));
    }

    /**
     * Returns the headers with which etcd identifies itself. The last header is {@code X-Raft-To}, which the caller may
     * replace with another header.
     */
    String[] headers(long ofCluster, long to) {
        return new String[] {
            "Host: other",
            "X-Server-From: " + Long.toHexString(id),
            "X-Server-Version: " + version,
            "X-Min-Cluster-Version: 3.0.0",
            "X-Etcd-Cluster-ID: " + Long.toHexString(ofCluster),
            "X-PeerURLs: " + url(),
            "X-Raft-To: " + Long.toHexString(to)
        };
    }

    /** Closes the listener and all accepted connections, as a process exit would. */
    @Override
    public void close() {
        try {
            listening.close();
            // The port stays bound until this thread has returned from accept.
            acceptor.join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        accepted.forEach(EtcdNeighbour::closeQuietly);
    }
}
