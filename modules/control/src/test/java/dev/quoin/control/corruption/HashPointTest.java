package dev.quoin.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Tests that an invalid request from a peer cannot crash this member. */
class HashPointTest {
    @Test
    void survivesRoundTrip() {
        for (HashPoint point :
                new HashPoint[] {new HashPoint(7, -1), new HashPoint(7, 7), new HashPoint(1L << 40, 3)}) {
            assertThat(HashPoint.decode(point.encode())).isEqualTo(point);
        }
    }

    @Test
    void rejectsInvalidPoint() {
        assertThatThrownBy(() -> HashPoint.decode(new HashPoint(5, 10).encode()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("revision 5 is below the compacted revision 10");
        assertThatThrownBy(() -> HashPoint.decode(new byte[15])).isInstanceOf(IllegalArgumentException.class);
    }
}
