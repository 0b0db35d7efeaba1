package dev.quoin.tests.harness.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A persistent HTTP/1.1 connection to a kube-apiserver, for benchmarks. Unlike {@link KubernetesClient}, it does all
 * work on the calling thread and parses no JSON, so it adds little CPU time and latency. It connects on the first
 * request, and again after a failure. Not thread-safe.
 */
public final class KubernetesConnection implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String VERSION_FIELD = "\"resourceVersion\":\"";
    private static final String CONTENT_LENGTH = "content-length:";

    private final SSLContext tls;
    private final URI server;
    private final String headers;
    private @Nullable Socket socket;
    private InputStream input = InputStream.nullInputStream();

    KubernetesConnection(SSLContext tls, URI server, String token) {
        this.tls = tls;
        this.server = server;
        headers = "Host: " + server.getAuthority() + "\r\nAuthorization: Bearer " + token
                + "\r\nUser-Agent: benchmark\r\nAccept: application/json\r\nContent-Type: application/json\r\n";
    }

    /**
     * Sends a request, and returns the response body.
     *
     * @param json the request body, or an empty string
     * @throws IOException if the connection fails, or if the HTTP status is not 2xx
     */
    public String send(String method, String path, String json) throws IOException {
        String request = method + " " + path + " HTTP/1.1\r\n" + headers + "Content-Length: "
                + json.getBytes(UTF_8).length + "\r\n\r\n" + json;
        try {
            connect().getOutputStream().write(request.getBytes(UTF_8));
            String status = readLine();
            String body = readHeadersAndBody();
            if (!status.startsWith("HTTP/1.1 2")) {
                throw new IOException(method + " " + path + ": " + status + ": " + body.strip());
            }
            return body;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Returns the resource version of the object in a response body. */
    public static String resourceVersion(String body) throws IOException {
        int field = body.indexOf(VERSION_FIELD);
        if (field < 0) {
            throw new IOException("no resourceVersion in " + body);
        }
        int start = field + VERSION_FIELD.length();
        return body.substring(start, body.indexOf('"', start));
    }

    private Socket connect() throws IOException {
        if (socket == null) {
            socket = tls.getSocketFactory().createSocket(server.getHost(), server.getPort());
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            input = new BufferedInputStream(socket.getInputStream());
        }
        return socket;
    }

    private String readHeadersAndBody() throws IOException {
        int length = -1;
        for (String header = readLine(); !header.isEmpty(); header = readLine()) {
            if (header.toLowerCase(Locale.ROOT).startsWith(CONTENT_LENGTH)) {
                length = Integer.parseInt(
                        header.substring(CONTENT_LENGTH.length()).strip());
            }
        }
        if (length >= 0) {
            return new String(read(length), UTF_8);
        }
        // Without a Content-Length, the API server uses the chunked encoding. The last chunk is empty.
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        do {
            length = Integer.parseInt(readLine(), 16);
            body.writeBytes(read(length));
            readLine();
        } while (length > 0);
        return body.toString(UTF_8);
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        if (input.readNBytes(bytes, 0, length) < length) {
            throw new EOFException(server + " closed the connection");
        }
        return bytes;
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = input.read(); next != '\n'; next = input.read()) {
            if (next < 0) {
                throw new EOFException(server + " closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() {
        Socket open = socket;
        socket = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // The connection has already failed.
            }
        }
    }
}
