package dev.quoin.benchmarks.sample;

import com.google.protobuf.ByteString;

/** A write to one key. The value of a deletion is empty. */
public record KeyWrite(Kind kind, ByteString key, ByteString value, boolean hasLease) {
    /** The effect of a write. */
    public enum Kind {
        CREATE,
        UPDATE,
        DELETE
    }

    int bytes() {
        return key.size() + value.size();
    }
}
