package dev.quoin.core.propose;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.core.caller.Caller;
import dev.quoin.core.wire.Wire;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.internal.RequestHeader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The command in a log entry: an encoded {@code InternalRaftRequest} with one operation. The command starts with a
 * header that holds the user and a request ID. Only the proposer recognizes that ID. The client's request follows the
 * header, and is wrapped without being decoded.
 */
public final class Envelope {
    private static final int HEADER_TAG = Wire.tag(InternalRaftRequest.HEADER_FIELD_NUMBER, Wire.LENGTH);
    private static final int ID_TAG = Wire.tag(RequestHeader.ID_FIELD_NUMBER, Wire.VARINT);

    private static final byte[] NO_NAME = {};

    private final WireReader fields = new WireReader();
    private final WireReader header = new WireReader();
    private long id;
    private int operation;
    private Caller caller = Caller.ANONYMOUS;
    private Caller last = Caller.ANONYMOUS;
    private byte[] lastName = NO_NAME;
    private ByteBuffer content = ByteBuffer.allocate(0);
    private byte @Nullable [] mark;

    /**
     * Wraps a request in an envelope, copying its bytes only once. The header holds {@code id} and, if the request has
     * a user, that user.
     */
    static byte[] wrap(long id, Proposal proposal) {
        byte[] user = proposal.caller().headerFields();
        ByteBuffer request = proposal.request();
        int headerLength = Wire.varintSize(ID_TAG) + Wire.varintSize(id) + user.length;
        int length = request.remaining();
        int operationTag = Wire.tag(proposal.operation(), Wire.LENGTH);
        byte[] out = new byte
                [Wire.varintSize(HEADER_TAG)
                        + Wire.varintSize(headerLength)
                        + headerLength
                        + Wire.varintSize(operationTag)
                        + Wire.varintSize(length)
                        + length];
        int at = Wire.putVarint(out, Wire.putVarint(out, 0, HEADER_TAG), headerLength);
        at = Wire.putVarint(out, Wire.putVarint(out, at, ID_TAG), id);
        System.arraycopy(user, 0, out, at, user.length);
        at = Wire.putVarint(out, Wire.putVarint(out, at + user.length, operationTag), length);
        request.get(request.position(), out, at, length);
        return out;
    }

    /** Parses an envelope. If a malformed one has several operations, the last one counts. */
    public Envelope read(byte[] command) {
        ByteBuffer whole = ByteBuffer.wrap(command);
        id = 0;
        operation = 0;
        caller = Caller.ANONYMOUS;
        mark = null;
        fields.reset(whole);
        while (fields.next()) {
            take(whole);
        }
        return this;
    }

    private void take(ByteBuffer whole) {
        switch (fields.field()) {
            case InternalRaftRequest.HEADER_FIELD_NUMBER -> readHeader(whole);
            // Early etcd versions stored the request ID in this field.
            case InternalRaftRequest.ID_FIELD_NUMBER -> id = id == 0 ? fields.number() : id;
            default -> {
                operation = fields.field();
                whole.limit(fields.to()).position(fields.from());
                content = whole.slice();
                whole.clear();
            }
        }
    }

    private void readHeader(ByteBuffer whole) {
        byte[] username = NO_NAME;
        long authRevision = 0;
        header.reset(whole, fields.from(), fields.to());
        while (header.next()) {
            switch (header.field()) {
                case RequestHeader.ID_FIELD_NUMBER -> id = header.number();
                case RequestHeader.USERNAME_FIELD_NUMBER -> username = header.bytes();
                case RequestHeader.AUTH_REVISION_FIELD_NUMBER -> authRevision = header.number();
                case Caller.MARK_FIELD_NUMBER -> mark = header.bytes();
                default -> {
                    // Ignore unknown fields, as protobuf does.
                }
            }
        }
        if (username.length > 0 || authRevision != 0) {
            caller = same(username, authRevision);
        }
    }

    /** Reuses the last caller if possible, because consecutive entries often have the same user. */
    private Caller same(byte[] username, long authRevision) {
        if (authRevision != last.authRevision() || !Arrays.equals(username, lastName)) {
            last = Caller.of(new String(username, UTF_8), authRevision);
            lastName = username;
        }
        return last;
    }

    /** Returns the proposer's request ID. */
    public long id() {
        return id;
    }

    /** Returns the user who made the request. */
    public Caller caller() {
        return caller;
    }

    /** Returns the trace mark, or null if the request is not traced. */
    public byte @Nullable [] mark() {
        return mark;
    }

    /** Returns the operation's field number in {@code InternalRaftRequest}, or 0 if there is none. */
    public int operation() {
        return operation;
    }

    /** Returns the encoded operation, in a heap buffer. */
    public ByteBuffer content() {
        return content;
    }
}
