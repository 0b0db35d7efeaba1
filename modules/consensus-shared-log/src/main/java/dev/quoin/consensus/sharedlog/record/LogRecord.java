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
 * @param term for a claim, the claimed term. For a command, the only term in which the command is valid, or 0 if it is
 *     valid in any term. For a {@link RecordKind#MARK}, the last position that the writer has read. For
 *     {@link RecordKind#WANTED}, the ID of the snapshot request
 * @param number for a membership change, or a command with a nonzero term, the writer's sequence number. For
 *     {@link RecordKind#DURABLE}, the durable position. For {@link RecordKind#WANTED}, the number of earlier requests.
 *     For a {@code MARK} or {@code KEY} record, the cluster ID
 * @param body the command, the encoded membership change, or the encoded founding record. For a {@code MARK}, the
 *     checksum of the last record that the writer has read. For a {@code KEY} record, the wrapped key. Empty for other
 *     kinds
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

    /**
     * Creates a {@code MARK} record. It carries the writer's last read position and the checksum of the record at that
     * position.
     */
    public static LogRecord mark(Writer writer, long cluster, long position, int sum) {
        byte[] body = ByteBuffer.allocate(Integer.BYTES).putInt(sum).array();
        return new LogRecord(RecordKind.MARK, writer, position, cluster, body);
    }

    /** Returns the checksum in a mark, or 0 if it has none. */
    public int sum() {
        return body.length < Integer.BYTES ? 0 : ByteBuffer.wrap(body).getInt();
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
