package dev.quoin.console.call;

import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.console.web.Guard;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Builds the responses to console calls: raw protobuf messages, or an error code and text. */
final class ConsoleResponses {
    private static final String MESSAGE = "application/x-protobuf";
    private static final String CODE = "X-Quoin-Code";
    private static final String OVER = "X-Quoin-Over";

    private ConsoleResponses() {}

    static Page message(byte[] message) {
        return new Page(200, MESSAGE, Guard.DATA, message);
    }

    /**
     * Returns a batch of stream messages, each with a 4-byte length prefix.
     *
     * @param over whether the stream ends with this batch
     */
    static Page messages(Collection<byte[]> messages, boolean over) {
        ByteBuffer body = ByteBuffer.allocate(messages.stream()
                .mapToInt(message -> Integer.BYTES + message.length)
                .sum());
        messages.forEach(message -> body.putInt(message.length).put(message));
        Map<String, String> headers = new HashMap<>(Guard.DATA);
        headers.put(OVER, Boolean.toString(over));
        return new Page(200, MESSAGE, headers, body.array());
    }

    /** Returns a short text for the console's scripts. */
    static Page text(String text) {
        return Page.of(200, "text/plain; charset=utf-8", Guard.DATA, text);
    }

    /** Returns an API error. All errors use one HTTP status, because the console reads the code from a header. */
    static Page failure(StatusCode code, String text) {
        Map<String, String> headers = new HashMap<>(Guard.DATA);
        headers.put(CODE, code.name());
        return new Page(422, "text/plain; charset=utf-8", headers, text.getBytes(StandardCharsets.UTF_8));
    }
}
