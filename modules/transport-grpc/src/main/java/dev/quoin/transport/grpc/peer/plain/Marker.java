package dev.quoin.transport.grpc.peer.plain;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The marker that ends HTTP/2 on a connection. After the accepting member has agreed to plain framing, the dialing
 * member may still send HTTP/2 acknowledgments for settings and pings. The accepting member therefore skips all bytes
 * before the marker. Not thread-safe.
 */
public final class Marker {
    /** The first byte occurs only once in the marker, so a search never has to backtrack. */
    private static final byte[] BYTES = "QUOIN plain/1\r\n\n".getBytes(StandardCharsets.US_ASCII);
    /** The limit on skipped bytes. HTTP/2 acknowledgments take only a few. */
    private static final int MAX_SKIPPED = 4096;

    private int matched;
    private int skipped;

    /** Returns the marker in wire format. */
    public static ByteBuf bytes() {
        return Unpooled.copiedBuffer(BYTES);
    }

    /**
     * Reads up to the end of the marker.
     *
     * @return true if the whole marker has arrived
     * @throws IOException if too many bytes arrive without it
     */
    public boolean found(ByteBuf in) throws IOException {
        while (matched < BYTES.length && in.isReadable()) {
            byte next = in.readByte();
            matched = next == BYTES[matched] ? matched + 1 : next == BYTES[0] ? 1 : 0;
            if (++skipped > MAX_SKIPPED) {
                throw new IOException("no plain framing marker within " + MAX_SKIPPED + " bytes");
            }
        }
        return matched == BYTES.length;
    }
}
