package dev.quoin.backend.lmdb.page;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Stores keys that exceed LMDB's limit of 511 bytes. A key counts as long if it has more than 500 bytes. All long keys
 * with the same 500-byte prefix go into one record, called a bucket. The bucket's key is the prefix followed by a zero
 * byte. If the prefix itself is also a key, the bucket therefore sorts immediately after that key.
 */
public final class LongKeys {
    public static final int DIRECT = 500;

    private LongKeys() {}

    public static boolean isLong(byte[] key) {
        return key.length > DIRECT;
    }

    /** Returns the bucket key for a long key. */
    public static byte[] bucket(byte[] key) {
        byte[] bucket = Arrays.copyOf(key, DIRECT + 1);
        bucket[DIRECT] = 0;
        return bucket;
    }

    public static boolean isBucket(int keyLength) {
        return keyLength == DIRECT + 1;
    }

    /** Decodes a bucket into alternating full keys and values, in key order. */
    public static List<byte[]> read(byte[] prefix, ByteBuffer bucket) {
        List<byte[]> records = new ArrayList<>();
        ByteBuffer rest = bucket.duplicate();
        while (rest.hasRemaining()) {
            byte[] key = Arrays.copyOf(prefix, DIRECT + rest.getInt());
            rest.get(key, DIRECT, key.length - DIRECT);
            byte[] value = new byte[rest.getInt()];
            rest.get(value);
            records.add(key);
            records.add(value);
        }
        return records;
    }

    public static NavigableMap<byte[], byte[]> readMap(byte[] prefix, ByteBuffer bucket) {
        NavigableMap<byte[], byte[]> map = new TreeMap<>(Arrays::compareUnsigned);
        List<byte[]> records = read(prefix, bucket);
        for (int i = 0; i < records.size(); i += 2) {
            map.put(records.get(i), records.get(i + 1));
        }
        return map;
    }

    public static byte[] write(NavigableMap<byte[], byte[]> records) {
        long length = 0;
        for (var record : records.entrySet()) {
            length += 2L * Integer.BYTES + record.getKey().length - DIRECT + record.getValue().length;
        }
        ByteBuffer bucket = ByteBuffer.allocate(Math.toIntExact(length));
        records.forEach((key, value) -> bucket.putInt(key.length - DIRECT)
                .put(key, DIRECT, key.length - DIRECT)
                .putInt(value.length)
                .put(value));
        return bucket.array();
    }
}
