package dev.quoin.backend.lmdb.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests page numbers that overflow an int, which occur in files larger than 8 TiB. */
class PageSetTest {
    private static final long FAR = (32L << 40) / Pages.SIZE - 1;

    @Test
    void holdsPageNumbersOfLargestFile() {
        PageSet pages = new PageSet();
        List.of(FAR, 3L, 1L << 31, 70_000L).forEach(pages::add);
        PageSet others = new PageSet();
        others.add(70_000);
        others.add(FAR - 1);
        assertThat(pages.contains(FAR)).isTrue();
        assertThat(pages.contains(FAR & 0xFFFF_FFFFL)).isFalse();
        List<Long> left = new ArrayList<>();
        pages.forEachNotIn(others, left::add);
        assertThat(left).containsExactly(3L, 1L << 31, FAR);
        pages.addAll(others);
        assertThat(pages.contains(FAR - 1)).isTrue();
    }
}
