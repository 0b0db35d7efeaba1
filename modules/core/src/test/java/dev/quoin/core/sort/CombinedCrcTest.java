package dev.quoin.core.sort;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class CombinedCrcTest {
    private static final long SEED = 1;

    private final CombinedCrc combined = new CombinedCrc();
    private final CRC32C whole = new CRC32C();

    @Test
    void matchesTheCrcOfTheWholeInput() {
        Random random = new Random(SEED);
        for (int i = 0; i < 20_000; i++) {
            byte[] part = new byte[random.nextInt(i % 100 == 0 ? 200_000 : 600)];
            random.nextBytes(part);
            append(part);
        }
    }

    @Test
    void matchesForAPartWhoseLengthHasFourBytes() {
        append(new byte[] {1});
        append(new byte[0x0101_0101]);
    }

    private void append(byte[] part) {
        combined.append(ByteBuffer.wrap(part));
        whole.update(part);
        assertThat(combined.value())
                .as("seed %d, after %d bytes", SEED, part.length)
                .isEqualTo((int) whole.getValue());
    }
}
