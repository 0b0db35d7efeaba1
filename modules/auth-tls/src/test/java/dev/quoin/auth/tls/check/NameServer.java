package dev.quoin.auth.tls.check;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.List;

/** A UDP name server on the loopback interface that responds to every query with the same PTR records. */
final class NameServer implements AutoCloseable {
    private static final int HEADER = 12;
    private static final int RESPONSE = 0x8180;
    private static final int PTR = 12;
    private static final int IN = 1;
    /** DNS compression pointer to the name in the question section. */
    private static final int NAME_POINTER = 0xC00C;

    private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final List<String> names;
    private volatile String lastQueriedName = "";

    NameServer(String... names) throws IOException {
        this.names = List.of(names);
        Thread.ofPlatform().name("name server").daemon().start(this::serve);
    }

    /** Returns the provider URL for the JDK's DNS client. */
    String url() {
        return "dns://127.0.0.1:" + socket.getLocalPort();
    }

    /** Returns the name in the latest query. */
    String lastQueriedName() {
        return lastQueriedName;
    }

    private void serve() {
        byte[] question = new byte[512];
        while (!socket.isClosed()) {
            DatagramPacket packet = new DatagramPacket(question, question.length);
            try {
                socket.receive(packet);
                byte[] answer = answer(question);
                socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
            } catch (IOException e) {
                // The socket was closed.
            }
        }
    }

    private byte[] answer(byte[] question) throws IOException {
        StringBuilder name = new StringBuilder();
        int at = HEADER;
        for (; question[at] != 0; at += question[at] + 1) {
            name.append(new String(question, at + 1, question[at], US_ASCII)).append('.');
        }
        lastQueriedName = name.toString();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(question, 0, 2);
        out.writeShort(RESPONSE);
        out.writeShort(1);
        out.writeShort(names.size());
        out.writeInt(0);
        out.write(question, HEADER, at + 5 - HEADER);
        for (String one : names) {
            out.writeShort(NAME_POINTER);
            out.writeShort(PTR);
            out.writeShort(IN);
            out.writeInt(60);
            out.writeShort(one.length() + 2);
            for (String label : one.split("\\.")) {
                out.writeByte(label.length());
                out.write(label.getBytes(US_ASCII));
            }
            out.writeByte(0);
        }
        return bytes.toByteArray();
    }

    @Override
    public void close() {
        socket.close();
    }
}
