package dev.quoin.etcd.files.bbolt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class PageWriterTest {
    @Test
    void reusedLeafKeepsNothingOfALargerRow() {
        PageWriter reusing = new PageWriter();
        ByteBuffer key = UTF_8.encode("key");
        for (int size : new int[] {20_000, 6_000, 4_061, 4_062, 30_000}) {
            ByteBuffer value = UTF_8.encode("v".repeat(size));
            PageWriter fresh = new PageWriter();
            fresh.row(0, key, value);

            assertThat(reusing.leafOf(7, key, value)).isEqualTo(fresh.leaf(7, BucketSource.leafPages(3 + size)));
        }
    }
}
