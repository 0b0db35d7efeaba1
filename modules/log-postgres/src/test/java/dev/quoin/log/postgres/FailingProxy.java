package dev.quoin.log.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A proxy that lets PostgreSQL commit the first append, and replaces the response to its {@code COMMIT} with an error.
 * Pgpool-II does that if it loses the database at that moment. Clients must not use TLS.
 */
final class FailingProxy implements AutoCloseable {
    private static final byte COMMAND_COMPLETE = 'C';
    private static final byte DATA_ROW = 'D';
    private static final byte ERROR = 'E';

    private final ServerSocket listener;
    private final URI database;
    private final String severity;
    private final String state;
    private final int maxRows;
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    /** @param severity {@code FATAL} also closes the connection; {@code ERROR} keeps it open */
    FailingProxy(String endpoint, String severity, String state) {
        this(endpoint, severity, state, Integer.MAX_VALUE);
    }

    /** Returns a proxy that also closes a connection whenever a result has more rows. */
    static FailingProxy cuttingResults(String endpoint, int maxRows) {
        return new FailingProxy(endpoint, "FATAL", "XX000", maxRows);
    }

    private FailingProxy(String endpoint, String severity, String state, int maxRows) {
        this.maxRows = maxRows;
        this.database = URI.create("//" + endpoint);
        this.severity = severity;
        this.state = state;
        try {
            listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.startVirtualThread(this::accept);
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + listener.getLocalPort() + "/postgres?sslmode=disable";
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException e) {
            // The proxy is closed.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket server = new Socket(database.getHost(), database.getPort())) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            AtomicBoolean appends = new AtomicBoolean();
            Thread.startVirtualThread(() -> forwardRequests(client, server, appends));
            forwardResponses(new DataInputStream(server.getInputStream()), client.getOutputStream(), appends);
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    private static void forwardRequests(Socket client, Socket server, AtomicBoolean appends) {
        try (server) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            OutputStream out = server.getOutputStream();
            // The startup message has no type.
            byte[] startup = body(in);
            out.write(message((byte) 0, startup), 1, Integer.BYTES + startup.length);
            while (true) {
                byte type = in.readByte();
                byte[] body = body(in);
                if (new String(body, ISO_8859_1).contains("added AS")) {
                    appends.set(true);
                }
                out.write(message(type, body));
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    private void forwardResponses(DataInputStream in, OutputStream out, AtomicBoolean appends) throws IOException {
        int rows = 0;
        while (true) {
            byte type = in.readByte();
            byte[] body = body(in);
            rows = type == DATA_ROW ? rows + 1 : 0;
            if (rows > maxRows) {
                return;
            }
            boolean isCommit = type == COMMAND_COMPLETE && new String(body, ISO_8859_1).startsWith("COMMIT");
            if (isCommit && appends.get() && !hasFailed.getAndSet(true)) {
                String fields = "S" + severity + "\0C" + state + "\0Munable to read data from the database\0\0";
                out.write(message(ERROR, fields.getBytes(ISO_8859_1)));
                if (severity.equals("FATAL")) {
                    return;
                }
            } else {
                out.write(message(type, body));
            }
        }
    }

    private static byte[] body(DataInputStream in) throws IOException {
        byte[] body = new byte[in.readInt() - Integer.BYTES];
        in.readFully(body);
        return body;
    }

    private static byte[] message(byte type, byte[] body) {
        return ByteBuffer.allocate(1 + Integer.BYTES + body.length)
                .put(type)
                .putInt(Integer.BYTES + body.length)
                .put(body)
                .array();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
