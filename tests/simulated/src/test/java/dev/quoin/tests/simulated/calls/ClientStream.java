package dev.quoin.tests.simulated.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.testkit.transport.TransportClient;
import dev.quoin.transport.http.json.RequestJson;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The client's side of a stream that sends all its requests, given as JSON, when it opens. */
interface ClientStream {
    String RESPONSE = "a response";
    String END = "the end";

    /** Waits until the transport has read the requests. The stream must already be open on the server. */
    void awaitReceipt() throws Exception;

    /** Waits for the next event, and returns {@link #RESPONSE}, {@link #END} or an error message. */
    String next() throws Exception;

    void cancel() throws IOException;

    /** A gRPC stream. */
    final class Grpc implements ClientStream {
        private final TransportClient client;
        private final TransportClient.ClientCall call;

        Grpc(TransportClient client, EtcdMethods method, String token, List<String> requests, boolean halfClose)
                throws Exception {
            this.client = client;
            // A client would delay the requests of its first call until it has connected.
            awaitReceipt();
            call = client.call(method.path(), MethodKind.BIDIRECTIONAL, Map.of("token", token), null);
            for (String request : requests) {
                call.send(RequestJson.encode(new StringReader(request), method.request()));
            }
            if (halfClose) {
                call.halfClose();
            }
        }

        /** Makes another call on the same connection. */
        @Override
        public void awaitReceipt() throws InterruptedException {
            client.call("/unknown/Method", MethodKind.BIDIRECTIONAL, Map.of(), null)
                    .outcome();
        }

        @Override
        public String next() throws InterruptedException {
            if (call.read() != null) {
                return RESPONSE;
            }
            return call.outcome().code() == StatusCode.OK ? END : call.outcome().toString();
        }

        @Override
        public void cancel() {
            call.cancel();
        }
    }

    /** A stream of the JSON gateway. It uses a plain socket, because HTTP clients do not read while they send. */
    final class Json implements ClientStream {
        private static final String LAST_CHUNK = "\r\n0\r\n\r\n";
        private static final Pattern EVENT = Pattern.compile("\\{\"result\"|\"message\":\"[^\"]*\"|" + LAST_CHUNK);
        private static final char TEXT_FRAME = 0x81;
        private static final char PING_FRAME = 0x89;

        private final SocketChannel socket;
        private final StringBuilder received = new StringBuilder();
        private boolean isWebSocket;

        Json(InetSocketAddress address) throws IOException {
            socket = SocketChannel.open(address);
        }

        /** Sends the headers and the requests in one write, so that the server reads them together. */
        Json post(String path, String token, List<String> requests, boolean halfClose) throws IOException {
            String body = String.join("", requests) + "\n";
            write("POST " + path + " HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\nAuthorization: "
                    + token + "\r\n\r\n" + Integer.toHexString(body.length()) + "\r\n" + body
                    + (halfClose ? LAST_CHUNK : "\r\n"));
            return this;
        }

        Json upgrade(String path, String token, List<String> requests) throws IOException {
            isWebSocket = true;
            write("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                    + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
                    + "Sec-WebSocket-Protocol: Bearer, " + token + "\r\n\r\n");
            readThrough(Pattern.compile("\r\n\r\n"));
            for (String request : requests) {
                writeFrame(TEXT_FRAME, request);
            }
            return this;
        }

        @Override
        public void awaitReceipt() throws IOException {
            if (isWebSocket) {
                writeFrame(PING_FRAME, "receipt");
                readThrough(Pattern.compile("receipt"));
            }
        }

        @Override
        public String next() throws IOException {
            String event = readThrough(EVENT);
            if (event.isEmpty() || event.equals(LAST_CHUNK)) {
                return END;
            }
            return event.startsWith("{") ? RESPONSE : event;
        }

        @Override
        public void cancel() throws IOException {
            socket.close();
        }

        /** Writes a frame of at most 125 bytes, with a mask of zeros. */
        private void writeFrame(char type, String payload) throws IOException {
            write(String.valueOf(type) + (char) (0x80 | payload.length()) + "\0\0\0\0" + payload);
        }

        private void write(String bytes) throws IOException {
            socket.write(ISO_8859_1.encode(bytes));
        }

        /** Returns the next match, or an empty string if the connection ends first. */
        private String readThrough(Pattern pattern) throws IOException {
            Matcher match = pattern.matcher(received);
            ByteBuffer bytes = ByteBuffer.allocate(4096);
            while (!match.reset().find()) {
                if (socket.read(bytes.clear()) < 0) {
                    return "";
                }
                received.append(ISO_8859_1.decode(bytes.flip()));
            }
            String found = match.group();
            received.delete(0, match.end());
            return found;
        }
    }
}
