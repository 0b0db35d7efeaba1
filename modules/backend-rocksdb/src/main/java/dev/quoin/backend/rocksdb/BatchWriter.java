package dev.quoin.backend.rocksdb;

import dev.quoin.backend.support.PendingWrites;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.NavigableMap;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Encodes a transaction in RocksDB's write batch format, so that the whole transaction reaches native code in a single
 * call. A batch consists of an 8-byte sequence number, a 4-byte count and the records. Each record has a tag, a column
 * family, a key and a value. The format is stable, because RocksDB also uses it in its WAL files.
 */
final class BatchWriter {
    private static final byte DELETION_IN_FAMILY = 0x4;
    private static final byte VALUE_IN_FAMILY = 0x5;
    private static final int HEADER = 12;
    private static final int COUNT_AT = 8;
    /**
     * Values above this size are added to the native batch one by one, because copying such a value an extra time costs
     * more than a separate native call.
     */
    private static final int LARGE = 64 << 10;

    private final Families families;
    private long size = HEADER;
    private boolean hasLarge;
    private byte[] bytes = {};
    private int length = HEADER;
    private int count;

    BatchWriter(Families families) {
        this.families = families;
    }

    WriteBatch write(PendingWrites pending, long appliedIndex) throws RocksDBException {
        byte[] index = ByteBuffer.allocate(Long.BYTES).putLong(appliedIndex).array();
        int meta = families.meta().getID();
        each(pending, this::measure);
        measure(meta, Families.APPLIED_KEY, index);
        bytes = new byte[Math.toIntExact(size)];
        each(pending, this::add);
        add(meta, Families.APPLIED_KEY, index);
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(COUNT_AT, count);
        WriteBatch batch = new WriteBatch(bytes);
        try {
            if (hasLarge) {
                addLarge(pending, batch);
            }
        } catch (RocksDBException | RuntimeException e) {
            batch.close();
            throw e;
        }
        return batch;
    }

    @FunctionalInterface
    private interface Taker {
        void take(int family, byte[] key, byte[] value);
    }

    /** Visits all writes except those with large values. */
    private void each(PendingWrites pending, Taker taker) {
        for (int ordinal = 0; ordinal < pending.tables(); ordinal++) {
            NavigableMap<byte[], byte[]> writes = pending.of(ordinal);
            if (writes != null) {
                int family = families.byOrdinal().get(ordinal).getID();
                writes.forEach((key, value) -> {
                    if (value.length > LARGE) {
                        hasLarge = true;
                    } else {
                        taker.take(family, key, value);
                    }
                });
            }
        }
    }

    private void addLarge(PendingWrites pending, WriteBatch batch) throws RocksDBException {
        for (int ordinal = 0; ordinal < pending.tables(); ordinal++) {
            NavigableMap<byte[], byte[]> writes = pending.of(ordinal);
            ColumnFamilyHandle family = families.byOrdinal().get(ordinal);
            if (writes != null) {
                for (Map.Entry<byte[], byte[]> write : writes.entrySet()) {
                    if (write.getValue().length > LARGE) {
                        batch.put(family, write.getKey(), write.getValue());
                    }
                }
            }
        }
    }

    /**
     * Adds a record's encoded size to the total. The total must be exact, because native code reads the whole batch
     * array.
     */
    private void measure(int family, byte[] key, byte[] value) {
        size += 1 + numberSize(family) + numberSize(key.length) + key.length;
        if (value != PendingWrites.REMOVED) {
            size += numberSize(value.length) + value.length;
        }
    }

    private void add(int family, byte[] key, byte[] value) {
        boolean removed = value == PendingWrites.REMOVED;
        bytes[length++] = removed ? DELETION_IN_FAMILY : VALUE_IN_FAMILY;
        number(family);
        block(key);
        if (!removed) {
            block(value);
        }
        count++;
    }

    private void block(byte[] block) {
        number(block.length);
        System.arraycopy(block, 0, bytes, length, block.length);
        length += block.length;
    }

    /** Writes a varint: groups of 7 bits, least significant first. */
    private void number(int number) {
        int rest = number;
        while (rest > 0x7f) {
            bytes[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[length++] = (byte) rest;
    }

    private static int numberSize(int number) {
        return 1 + (31 - Integer.numberOfLeadingZeros(number | 1)) / 7;
    }
}
