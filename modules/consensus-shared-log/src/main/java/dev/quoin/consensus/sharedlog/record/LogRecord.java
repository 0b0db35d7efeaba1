package dev.quoin.consensus.sharedlog.record;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * A record of the shared log. The meaning of {@code term}, {@code number} and {@code body} depends on the kind.
 *
 * @param kind the record type
 * @param writer the process that appended the record
 * @param term for a claim, the claimed term. For a command or a removal, the only term in which it is valid, or 0 if it
 *     is valid in any term. For a {@link RecordKind#MARK}, the last position that the writer has read. For
 *     {@link RecordKind#WANTED}, the ID of the snapshot request. For {@link RecordKind#DURABLE}, the number of records
 *     that the writer retains, plus 1. For {@link RecordKind#KEY}, the key's generation
 * @param number for a command, claim or membership change, the writer's sequence number. For {@code DURABLE}, the
 *     durable position. For {@code WANTED}, the number of earlier requests. For {@code MARK} and {@code KEY}, the
 *     cluster ID. For the founding record, the checksum of the initial state's last entry, or 0
 * @param body the command, the encoded membership change, founding record or {@link Mark}, or the wrapped key. For
 *     {@code WANTED}, a {@link StateEnd}
 * @param encrypted whether the body is encrypted with the log's key
 */
public record LogRecord(RecordKind kind, Writer writer, long term, long number, byte[] body, boolean encrypted) {
    private static final byte[] NOTHING = {};
    private static final int HEAD = 1 + Long.BYTES + Integer.BYTES;
    private static final int MAX_VARINT = 10;
    private static final int ENCRYPTED = 0x80;

    /** An upper bound on the bytes that encryption adds to a record. It includes a margin for other ciphers. */
    private static final int MAX_CIPHER_OVERHEAD = 64;

    /** The maximum size of a record without its command. */
    public static final int OVERHEAD = HEAD + 2 * MAX_VARINT + MAX_CIPHER_OVERHEAD;

    /** Creates a plaintext record. */
    public LogRecord(RecordKind kind, Writer writer, long term, long number, byte[] body) {
        this(kind, writer, term, number, body, false);
    }

    /** Creates a record without a body. */
    public LogRecord(RecordKind kind, Writer writer, long term, long number) {
        this(kind, writer, term, number, NOTHING);
    }

    /** Returns the bytes that are appended. */
    public byte[] encode() {
        byte[] bytes = new byte[HEAD + Varint.size(term) + Varint.size(number) + body.length];
        ByteBuffer out = ByteBuffer.wrap(bytes);
        out.put((byte) (kind.code() | (encrypted ? ENCRYPTED : 0)))
                .putLong(writer.member())
                .putInt(writer.incarnation());
        Varint.put(out, term);
        Varint.put(out, number);
        out.put(body);
        return bytes;
    }

    /**
     * Reads a record.
     *
     * @param position the record's position in the log, used in error messages
     * @throws ClusterException {@code CORRUPT} for bytes that this version does not understand
     */
    public static LogRecord decode(byte[] bytes, long position) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            byte code = in.get();
            RecordKind kind = RecordKind.of((byte) (code & ENCRYPTED - 1));
            if (kind == null) {
                throw unknown(position, "kind " + (code & 0xff));
            }
            Writer writer = new Writer(in.getLong(), in.getInt());
            long term = Varint.get(in);
            long number = Varint.get(in);
            byte[] body = new byte[in.remaining()];
            in.get(body);
            return new LogRecord(kind, writer, term, number, body, code < 0);
        } catch (BufferUnderflowException e) {
            throw unknown(position, bytes.length + " bytes");
        }
    }

    private static ClusterException unknown(long position, String what) {
        return new ClusterException(
                Reason.CORRUPT,
                "the shared log holds a record of " + what + " at position " + position
                        + ", which this version cannot read: it was written by a newer version or another program");
    }
}
