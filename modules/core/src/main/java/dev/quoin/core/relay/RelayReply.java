package dev.quoin.core.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The response of the peer RPC {@code relay}.
 *
 * @param applied the leader's applied index, or 0 if the leader declined the request, which then had no effect
 * @param size the size of the whole response. If it exceeds the chunk and there is no handle, the response was too
 *     large.
 * @param handle identifies the rest of the response, or is 0. A handle without a size means that the call is still
 *     running.
 */
record RelayReply(long applied, StatusCode code, String text, int size, long handle, ByteBuffer chunk) {
    static final RelayReply DECLINED = at(0);

    private static final int APPLIED = 1;
    private static final int CODE = 2;
    private static final int TEXT = 3;
    private static final int SIZE = 4;
    private static final int HANDLE = 5;
    private static final int CHUNK = 6;

    /** Returns the response to a probe. */
    static RelayReply at(long applied) {
        return new RelayReply(applied, StatusCode.OK, "", 0, 0, ByteBuffer.allocate(0));
    }

    /** Decodes a response, and throws an unchecked exception if it is malformed. */
    static RelayReply parse(byte[] message) {
        Fields in = new Fields(message);
        return new RelayReply(
                in.number(APPLIED),
                StatusCode.values()[Math.toIntExact(in.number(CODE))],
                in.text(TEXT),
                Math.toIntExact(in.number(SIZE)),
                in.number(HANDLE),
                in.bytes(CHUNK));
    }

    boolean isRunning() {
        return handle != 0 && size == 0;
    }

    boolean isDeclined() {
        return applied == 0;
    }

    /** Returns the revision in the header of a response's first chunk, or 0 if it has no valid header. */
    long revision() {
        try {
            ResponseHeader header = header(new WireReader().reset(chunk.slice()));
            return header == null ? 0 : header.getRevision();
        } catch (RuntimeException e) {
            return 0;
        }
    }

    private static @Nullable ResponseHeader header(WireReader in) {
        return in.next() && in.field() == PutResponse.HEADER_FIELD_NUMBER && in.isLengthDelimited()
                ? Decoding.parse(() -> ResponseHeader.parseFrom(in.bytes()))
                : null;
    }

    byte[] encode() {
        WireBuffer head = new WireBuffer(64)
                .varint(APPLIED, applied)
                .varint(CODE, code.ordinal())
                .bytes(TEXT, text.getBytes(UTF_8))
                .varint(SIZE, size)
                .varint(HANDLE, handle)
                .begin(CHUNK, chunk.remaining());
        return ByteBuffer.allocate(head.size() + chunk.remaining())
                .put(head.wrap())
                .put(chunk.duplicate())
                .array();
    }

    /**
     * Copies a response, and names the member that the client has called in its header. Clients identify members by it.
     */
    static ByteBuffer withMemberId(ByteBuffer response, long memberId) {
        WireReader in = new WireReader().reset(response.slice());
        ResponseHeader header = header(in);
        if (header == null) {
            return response.slice();
        }
        WireBuffer head = new WireBuffer(64)
                .message(
                        PutResponse.HEADER_FIELD_NUMBER,
                        header.toBuilder().setMemberId(memberId).build().toByteArray());
        ByteBuffer rest = response.slice().position(in.to());
        return ByteBuffer.allocate(head.size() + rest.remaining())
                .put(head.wrap())
                .put(rest)
                .flip();
    }
}
