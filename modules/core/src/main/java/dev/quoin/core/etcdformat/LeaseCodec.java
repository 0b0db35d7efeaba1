package dev.quoin.core.etcdformat;

import dev.quoin.core.wire.Wire;
import dev.quoin.core.wire.WireReader;
import java.nio.ByteBuffer;

/**
 * Converts leases. A table row has two numbers, the TTL and the remaining TTL. etcd's bucket has a message with the
 * fields ID (1), TTL (2) and remaining TTL (3).
 */
final class LeaseCodec {
    private static final int ID = 1;
    private static final int TTL = 2;
    private static final int REMAINING = 3;
    private static final int MAX_BYTES = 3 * (1 + Wire.MAX_VARINT);

    private LeaseCodec() {}

    /** Converts a table row to etcd's lease message. */
    static ByteBuffer toEtcd(ByteBuffer key, ByteBuffer row, boolean withCheckpoint) {
        ByteBuffer message = ByteBuffer.allocate(MAX_BYTES);
        put(message, ID, key.getLong(key.position()));
        put(message, TTL, row.getLong(row.position()));
        put(message, REMAINING, withCheckpoint ? row.getLong(row.position() + Long.BYTES) : 0);
        return message.flip();
    }

    private static void put(ByteBuffer message, int field, long value) {
        if (value != 0) {
            Wire.putVarint(message, Wire.tag(field, Wire.VARINT));
            Wire.putVarint(message, value);
        }
    }

    /**
     * Converts etcd's message to a table row.
     *
     * @throws IllegalArgumentException if the message is not a lease with this ID
     */
    static byte[] fromEtcd(long id, ByteBuffer message) {
        WireReader reader = new WireReader();
        reader.reset(message);
        ByteBuffer row = ByteBuffer.allocate(2 * Long.BYTES);
        long found = 0;
        while (reader.next()) {
            switch (reader.field()) {
                case ID -> found = reader.number();
                case TTL -> row.putLong(0, reader.number());
                case REMAINING -> row.putLong(Long.BYTES, reader.number());
                default ->
                    throw new IllegalArgumentException("lease has a field " + reader.field() + ", expected 1 to 3");
            }
        }
        if (found != id) {
            throw new IllegalArgumentException(
                    "lease has ID " + Long.toHexString(found) + ", expected " + Long.toHexString(id));
        }
        return row.array();
    }
}
