package dev.quoin.api.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpaceReserveTest {
    @Test
    void namesFreeSpaceAndReserveOncePerIncident() {
        List<String> lines = new ArrayList<>();
        SpaceReserve reserve = new SpaceReserve("the volume", lines::add);
        for (long free : new long[] {501, 500, 400, 501, 300, Long.MAX_VALUE, 200}) {
            assertThat(reserve.available(free, 500)).isEqualTo(Math.max(0, free - 500));
        }
        assertThat(lines).hasSize(2);
        assertThat(lines.getLast()).endsWith(": 200 bytes are free, and the reserve for deletions is 500 bytes");
    }
}
