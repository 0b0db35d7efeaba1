package dev.quoin.transport.grpc.http2;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Builds HPACK header blocks (RFC 7541) from static and literal fields only. A block uses no dynamic table, so it can
 * be built once and sent on any connection. In return, the block is about 20 bytes larger on the wire.
 */
public final class HeaderBlock {
    private static final int INDEXED = 0x80;
    private static final int STATUS_NAME = 8;
    private static final int CONTENT_TYPE_NAME = 31;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(64);

    /** Adds the response status, which must come first. */
    public HeaderBlock status(int code) {
        // Static table entries 8 to 14 hold the whole field for these codes.
        int index = switch (code) {
            case 200 -> 8;
            case 204 -> 9;
            case 206 -> 10;
            case 304 -> 11;
            case 400 -> 12;
            case 404 -> 13;
            case 500 -> 14;
            default -> 0;
        };
        if (index > 0) {
            bytes.write(INDEXED | index);
        } else {
            integer(0, 4, STATUS_NAME);
            string(Integer.toString(code));
        }
        return this;
    }

    /** Adds the content type. */
    public HeaderBlock contentType(String value) {
        integer(0, 4, CONTENT_TYPE_NAME);
        string(value);
        return this;
    }

    /** Adds any other header. */
    public HeaderBlock field(String lowerCaseName, String value) {
        bytes.write(0);
        string(lowerCaseName);
        string(value);
        return this;
    }

    /** Returns the encoded block. */
    public byte[] build() {
        return bytes.toByteArray();
    }

    private void string(String text) {
        byte[] ascii = text.getBytes(StandardCharsets.ISO_8859_1);
        integer(0, 7, ascii.length);
        bytes.write(ascii, 0, ascii.length);
    }

    /** Writes a prefixed integer (RFC 7541, section 5.1). */
    private void integer(int high, int prefixBits, int value) {
        int limit = (1 << prefixBits) - 1;
        if (value < limit) {
            bytes.write(high | value);
            return;
        }
        bytes.write(high | limit);
        int rest = value - limit;
        while (rest >= 0x80) {
            bytes.write(0x80 | (rest & 0x7f));
            rest >>>= 7;
        }
        bytes.write(rest);
    }
}
