package dev.quoin.transport.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;

/** A WebSocket client that exposes frames, and rejects fragmented messages. */
final class RawWebSocket implements AutoCloseable {
    static final int TEXT = 1;
    static final int CLOSE = 8;
    static final int PING = 9;
    static final int PONG = 10;

    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;

    private final Socket socket;
    private final DataInputStream in;

    RawWebSocket(Socket socket, String path) throws IOException {
        this.socket = socket;
        in = new DataInputStream(socket.getInputStream());
        String request = "GET " + path + " HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        StringBuilder response = new StringBuilder();
        while (response.indexOf("\r\n\r\n") < 0) {
            response.append((char) in.readUnsignedByte());
        }
        assertThat(response).startsWith("HTTP/1.1 101");
    }

    /** Sends a frame of at most 125 bytes, with a mask of zeros. */
    void write(int opcode, String payload) throws IOException {
        byte[] header = {(byte) (FINAL | opcode), (byte) (MASKED | payload.length()), 0, 0, 0, 0};
        socket.getOutputStream().write(header);
        socket.getOutputStream().write(payload.getBytes(US_ASCII));
    }

    String read(int opcode) throws IOException {
        return readPayload(readHeader(opcode));
    }

    /** Returns the payload length, which must have its shortest encoding. */
    int readHeader(int opcode) throws IOException {
        assertThat(in.readUnsignedByte()).as("final bit and opcode").isEqualTo(FINAL | opcode);
        int code = in.readUnsignedByte();
        int length = code < 126 ? code : code == 126 ? in.readUnsignedShort() : Math.toIntExact(in.readLong());
        assertThat(code).isEqualTo(length > 0xffff ? 127 : Math.min(length, 126));
        return length;
    }

    String readPayload(int length) throws IOException {
        return new String(in.readNBytes(length), US_ASCII);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
