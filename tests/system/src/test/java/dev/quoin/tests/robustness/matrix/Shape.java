package dev.quoin.tests.robustness.matrix;

import com.google.protobuf.ByteString;

/**
 * The shape of the data. Each shape exceeds the smallest heap if a few clients copy it, or decode it into objects. The
 * records are valid nodes of the v2 API.
 */
enum Shape {
    SMALL_KEYS(20_000, 0, 8),
    LARGE_VALUES(24, 0, 1_000_000),
    LONG_KEYS(250, 60_000, 8);

    private static final String V2_FILE = "v2 f set 0 0 loud\n";

    final int count;
    private final String padding;
    private final ByteString value;

    Shape(int count, int paddingBytes, int valueBytes) {
        this.count = count;
        this.padding = "k".repeat(paddingBytes);
        this.value = ByteString.copyFromUtf8(V2_FILE + "v".repeat(valueBytes));
    }

    /** Returns a key. Long keys differ only at their end. */
    ByteString key(String directory, int number) {
        return ByteString.copyFromUtf8(directory + "/" + padding + (1_000_000 + number));
    }

    ByteString value() {
        return value;
    }

    /** Returns the number of records that fit in one request. */
    int perRequest() {
        return Math.clamp(1_200_000 / (padding.length() + value.size() + 40), 1, 2000);
    }
}
