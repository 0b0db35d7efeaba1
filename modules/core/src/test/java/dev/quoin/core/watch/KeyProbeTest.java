package dev.quoin.core.watch;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class KeyProbeTest {
    private static final int BITS = 18;

    /** A linear search would need 34 billion comparisons for these keys, and would not finish. */
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void findsKeysWithEqualHashCodes() {
        assertThat(key(1)).hasSameHashCodeAs(key(2));
        Map<KeyProbe, Integer> numbers = new HashMap<>();
        for (int i = 0; i < 1 << BITS; i++) {
            numbers.put(key(i), i);
        }
        assertThat(numbers.size()).isEqualTo(1 << BITS);
        assertThat(numbers.get(key(12_345))).isEqualTo(12_345);
    }

    /** Encodes each bit as one of two strings with the same hash code. */
    private static KeyProbe key(int number) {
        StringBuilder key = new StringBuilder();
        for (int bit = 0; bit < BITS; bit++) {
            key.append((number >> bit & 1) == 0 ? "Aa" : "BB");
        }
        return new KeyProbe().pointAt(key.toString().getBytes(US_ASCII));
    }
}
