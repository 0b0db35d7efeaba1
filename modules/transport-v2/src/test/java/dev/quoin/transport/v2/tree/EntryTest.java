package dev.quoin.transport.v2.tree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryTest {
    /** Older members need six fields, the exact word "quiet", and the exact action of a write that is not quiet. */
    @ParameterizedTest
    @CsvSource({
        "v2 f set 3 0 loud, 0, 0, false, false",
        "v2 f set 3 900 loud, 0, 900, true, false",
        "v2 f set 3 900 quiet, 0, 900, true, true",
        "v2 f set 3 0 loud;900;0, 0, 900, false, false",
        "v2 f set;900;5 3 0 quiet, 5, 900, false, true",
        "v2 f set;0;5 3 900 quiet, 5, 900, true, true",
    })
    void keepsStoredFormat(String header, long modified, long expires, boolean ownsLease, boolean quiet) {
        Entry entry = new Entry(false, "set", 3, modified, expires, ownsLease, quiet, "a b;c");
        String stored = header + "\na b;c";
        assertThat(entry.encode().toStringUtf8()).isEqualTo(stored);
        assertThat(Entry.decode(ByteString.copyFromUtf8(stored))).isEqualTo(entry);
    }
}
