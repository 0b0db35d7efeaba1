package dev.quoin.tests.scale.limits;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import java.util.Random;

/**
 * The sizes of a run and its generated data. All sizes are proportional to the number of keys.
 *
 * @param keys the number of keys; a multiple of 10,000
 */
record Scale(int keys) {
    static final int VALUE_BYTES = 2048;
    static final ByteString FIRST_KEY = bytes("/keys/");
    static final ByteString END_OF_KEYS = bytes("/keys0");

    /** The source of all values. It is much larger than a block of the backend, so the values do not compress. */
    private static final byte[] RANDOM = new byte[16 << 20];

    static {
        new Random(1).nextBytes(RANDOM);
    }

    Scale {
        if (keys <= 0 || keys % 10_000 != 0) {
            throw new IllegalArgumentException("the number of keys must be a multiple of 10,000, but is " + keys);
        }
    }

    /** Returns the number of keys in a request or step that covers part of the store. */
    int tenth() {
        return keys / 10;
    }

    int leases() {
        return keys / 10;
    }

    int watches() {
        return keys / 100;
    }

    int users() {
        return keys / 1000;
    }

    int connections() {
        return keys / 1000;
    }

    static ByteString key(int number) {
        return bytes("/keys/" + Long.toString(10_000_000_000L + number).substring(1));
    }

    static ByteString value(int number) {
        int offset = (int) ((long) number * (VALUE_BYTES + 1) % (RANDOM.length - VALUE_BYTES));
        return UnsafeByteOperations.unsafeWrap(RANDOM, offset, VALUE_BYTES);
    }

    static PutRequest put(int number) {
        return PutRequest.newBuilder()
                .setKey(key(number))
                .setValue(value(number))
                .build();
    }

    static RangeRequest.Builder allKeys() {
        return RangeRequest.newBuilder().setKey(FIRST_KEY).setRangeEnd(END_OF_KEYS);
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
