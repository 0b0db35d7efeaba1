package dev.quoin.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

class ValuePoolTest {
    /** Has the number of keys and the value size of the Kubernetes workload. */
    private static final LoadShape WANTED = new LoadShape(1, 1, 1, 10 << 10, 5_000, 1, 20, 7);

    private final SplittableRandom random = new SplittableRandom(7);

    @Test
    void kubernetesValuesDifferAndCompressLikeRealObjects() throws IOException {
        ValuePool pool = ValuePool.of(Workload.KUBERNETES.shape(WANTED));
        byte[] previous = next(pool);
        for (int i = 0; i < 100; i++) {
            byte[] value = next(pool);
            assertThat(Arrays.equals(value, previous)).isFalse();
            assertThat(compressionRatio(value)).isBetween(3.0, 5.0);
            previous = value;
        }
    }

    @Test
    void otherValuesDoNotCompress() throws IOException {
        assertThat(compressionRatio(next(ValuePool.of(Workload.PUT.shape(WANTED)))))
                .isLessThan(1.01);
    }

    @Test
    void otherValuesDoNotOverlap() {
        ValuePool pool = ValuePool.of(Workload.PUT.shape(WANTED));
        Set<Long> words = new HashSet<>();
        int count = 0;
        for (int i = 0; i < 100; i++) {
            for (ByteBuffer value = ByteBuffer.wrap(next(pool)); value.hasRemaining(); count++) {
                words.add(value.getLong());
            }
        }
        assertThat(words.size()).isEqualTo(count);
    }

    @Test
    void kubernetesWorkloadDoesNotReuseIncompressibleData() {
        assertThat(Workload.KUBERNETES.shape(WANTED).hasSameData(WANTED)).isFalse();
    }

    private byte[] next(ValuePool pool) {
        byte[] value = new byte[WANTED.valueBytes()];
        pool.write(value, 0, random);
        return value;
    }

    private static double compressionRatio(byte[] value) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (DeflaterOutputStream deflater = new DeflaterOutputStream(compressed)) {
            deflater.write(value);
        }
        return (double) value.length / compressed.size();
    }
}
