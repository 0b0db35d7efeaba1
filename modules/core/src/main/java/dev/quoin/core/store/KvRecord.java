package dev.quoin.core.store;

import dev.quoin.core.wire.Wire;
import dev.quoin.core.wire.WireException;
import dev.quoin.core.wire.WireReader;
import java.nio.ByteBuffer;

/**
 * Encodes stored versions of keys and reads their fields in place. A version is an encoded {@code mvccpb.KeyValue}, so
 * responses can be assembled from stored bytes. One thread may reuse an instance for many records.
 *
 * <p>An outline is a record that has the size of its value in place of the value. It must not be sent as it is.
 */
public final class KvRecord {
    /** The most that a record adds to its key and value: 6 tags, 2 lengths of 5 bytes and 4 numbers of 10 bytes. */
    static final int MAX_OVERHEAD = 56;

    private static final ByteBuffer NONE = ByteBuffer.allocate(0);

    private static final int KEY = 1;
    private static final int CREATE_REVISION = 2;
    private static final int MOD_REVISION = 3;
    private static final int VERSION = 4;
    private static final int VALUE = 5;
    private static final int LEASE = 6;
    private static final int OMITTED_BYTES = 7;

    private final WireReader reader = new WireReader();
    private ByteBuffer source = NONE;
    private int keyFrom;
    private int keyTo;
    private long createRevision;
    private long modRevision;
    private long version;
    private long lease;
    private int valueField;
    private int valueFrom;
    private int valueTo;
    private int omittedBytes;

    /** Writes a record. */
    public static byte[] encode(
            byte[] key,
            long createRevision,
            long modRevision,
            long version,
            byte[] source,
            int valueFrom,
            int valueLength,
            long lease) {
        int size = Wire.lengthFieldSize(KEY, key.length)
                + Wire.varintFieldSize(CREATE_REVISION, createRevision)
                + Wire.varintFieldSize(MOD_REVISION, modRevision)
                + Wire.varintFieldSize(VERSION, version)
                + (valueLength == 0 ? 0 : Wire.lengthFieldSize(VALUE, valueLength))
                + Wire.varintFieldSize(LEASE, lease);
        byte[] out = new byte[size];
        int at = length(out, 0, KEY, key, 0, key.length);
        at = varint(out, at, CREATE_REVISION, createRevision);
        at = varint(out, at, MOD_REVISION, modRevision);
        at = varint(out, at, VERSION, version);
        at = valueLength == 0 ? at : length(out, at, VALUE, source, valueFrom, valueLength);
        varint(out, at, LEASE, lease);
        return out;
    }

    /** Encodes the KeyValue of a delete event, which has only the key and revision. */
    public static byte[] encodeTombstone(byte[] key, long modRevision) {
        return encode(key, 0, modRevision, 0, key, 0, 0, 0);
    }

    private static int varint(byte[] out, int at, int field, long value) {
        return value == 0 ? at : Wire.putVarint(out, Wire.putVarint(out, at, Wire.tag(field, Wire.VARINT)), value);
    }

    private static int length(byte[] out, int at, int field, byte[] source, int from, int length) {
        int i = Wire.putVarint(out, Wire.putVarint(out, at, Wire.tag(field, Wire.LENGTH)), length);
        System.arraycopy(source, from, out, i, length);
        return i + length;
    }

    /** Parses the record between a buffer's position and limit. The result is valid while the buffer is unchanged. */
    public KvRecord read(ByteBuffer record) {
        source = record;
        createRevision = modRevision = version = lease = 0;
        omittedBytes = 0;
        valueField = valueFrom = valueTo = record.limit();
        reader.reset(record);
        int before = record.position();
        while (reader.next()) {
            take(before);
            before = reader.position();
        }
        return this;
    }

    /** Drops the reference to the last record, which may be large. */
    public void forget() {
        read(NONE);
    }

    private void take(int fieldStart) {
        switch (reader.field()) {
            case KEY -> {
                keyFrom = reader.from();
                keyTo = reader.to();
            }
            case CREATE_REVISION -> createRevision = reader.number();
            case MOD_REVISION -> modRevision = reader.number();
            case VERSION -> version = reader.number();
            case VALUE -> {
                valueField = fieldStart;
                valueFrom = reader.from();
                valueTo = reader.to();
            }
            case LEASE -> lease = reader.number();
            case OMITTED_BYTES -> {
                omittedBytes = (int) reader.number();
                valueField = fieldStart;
                valueFrom = valueTo = reader.position();
            }
            default -> throw new IllegalStateException("unknown field in a stored record: " + reader.field());
        }
    }

    /** Returns a copy of the key of a possibly corrupt record, or an empty array if it has no readable key. */
    public static byte[] keyOf(ByteBuffer record) {
        WireReader reader = new WireReader().reset(record);
        try {
            if (!reader.next() || reader.field() != KEY) {
                return Keys.EMPTY;
            }
            return Keys.copy(record.slice(reader.from(), reader.to() - reader.from()));
        } catch (WireException e) {
            return Keys.EMPTY;
        }
    }

    /** Returns a copy of the key. */
    public byte[] key() {
        return part(keyFrom, keyTo);
    }

    /** Returns the revision at which the key was created. */
    public long createRevision() {
        return createRevision;
    }

    /** Returns the revision of this version. */
    public long modRevision() {
        return modRevision;
    }

    /** Returns the number of versions since the key was created. */
    public long version() {
        return version;
    }

    /** Returns the ID of the attached lease, or 0. */
    public long lease() {
        return lease;
    }

    /** Returns a copy of the value. */
    public byte[] value() {
        return part(valueFrom, valueTo);
    }

    /** Returns the value as a part of the record's buffer. */
    public ByteBuffer valueInPlace() {
        return source.slice(valueFrom, valueTo - valueFrom);
    }

    /** Returns the offset of the value field's tag, or the buffer's limit if the value is empty. */
    public int valueFieldFrom() {
        return valueField;
    }

    /** Returns the end offset of the value, or the buffer's limit if the value is empty. */
    public int valueFieldTo() {
        return valueTo;
    }

    /** Returns true if the record is an outline. */
    public boolean lacksValue() {
        return omittedBytes > 0;
    }

    /** Returns the size of the record without its value. */
    public int bytesWithoutValue() {
        return source.remaining() - (valueTo - valueField);
    }

    /** Returns the size of the record with its value, even if this is an outline. */
    public int bytesWithValue() {
        return lacksValue() ? bytesWithoutValue() + omittedBytes : source.remaining();
    }

    /** Returns the record's outline, or a copy if its value is empty. */
    public byte[] outline() {
        int omitted = bytesWithValue() - bytesWithoutValue();
        byte[] out = new byte[bytesWithoutValue() + Wire.varintFieldSize(OMITTED_BYTES, omitted)];
        int before = valueField - source.position();
        source.get(source.position(), out, 0, before);
        source.get(valueTo, out, varint(out, before, OMITTED_BYTES, omitted), source.limit() - valueTo);
        return out;
    }

    private byte[] part(int from, int to) {
        byte[] copy = new byte[to - from];
        source.get(from, copy);
        return copy;
    }
}
