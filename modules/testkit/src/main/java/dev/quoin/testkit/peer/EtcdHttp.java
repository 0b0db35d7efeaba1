package dev.quoin.testkit.peer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A blocking HTTP/1.1 connection that implements only the parts of HTTP that etcd's peer protocol needs. */
public final class EtcdHttp implements Closeable {
    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    EtcdHttp(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        this.out = new DataOutputStream(socket.getOutputStream());
    }

    /**
     * The head of a request or response.
     *
     * @param line the request line or status line
     * @param headers the headers, by lower-case name
     */
    public record Head(String line, Map<String, String> headers) {
        String word(int at) {
            return line.split(" ", 3)[at];
        }

        /** Returns the status code of a response. */
        public int status() {
            return Integer.parseInt(word(1));
        }

        /** Returns a header's value, or an empty string if it is absent. */
        public String header(String name) {
            return headers.getOrDefault(name, "");
        }
    }

    /**
     * Reads the next request or response head.
     *
     * @throws EOFException if the peer has closed the connection
     */
    public Head head() throws IOException {
        String first = line();
        Map<String, String> headers = new TreeMap<>();
        for (String next = line(); !next.isEmpty(); next = line()) {
            String[] parts = next.split(":", 2);
            headers.put(parts[0].toLowerCase(Locale.ROOT), parts[1].strip());
        }
        return new Head(first, headers);
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the peer closed the connection");
            }
            line.write(next);
        }
        return line.toString(ISO_8859_1).stripTrailing();
    }

    /** Reads the whole body that follows a head. */
    public byte[] body(Head head) throws IOException {
        if (!head.header("transfer-encoding").equals("chunked")) {
            String length = head.header("content-length");
            return in.readNBytes(length.isEmpty() ? 0 : Integer.parseInt(length));
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int length = chunk(); length > 0; length = chunk()) {
            byte[] part = in.readNBytes(length);
            if (part.length < length) {
                throw new EOFException("truncated body");
            }
            body.writeBytes(part);
            line();
        }
        line();
        return body.toByteArray();
    }

    private int chunk() throws IOException {
        return Integer.parseInt(line(), 16);
    }

    /** Writes a head without a body. */
    public void write(String first, String... headers) throws IOException {
        StringBuilder text = new StringBuilder(first).append("\r\n");
        for (String header : headers) {
            text.append(header).append("\r\n");
        }
        write(text.append("\r\n").toString().getBytes(ISO_8859_1));
    }

    /** Writes raw bytes. */
    public void write(byte[] bytes) throws IOException {
        out.write(bytes);
        out.flush();
    }

    /** Reads the next length-prefixed message of a stream. */
    public byte[] message() throws IOException {
        byte[] message = new byte[(int) in.readLong()];
        in.readFully(message);
        return message;
    }

    /** Reads the next byte. */
    public int octet() throws IOException {
        return in.readUnsignedByte();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
