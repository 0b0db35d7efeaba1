package dev.quoin.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HashVerdictTest {
    @Test
    void equalHashesReportNoMember() {
        assertThat(HashVerdict.of(Map.of(1L, 7, 2L, 7, 3L, 7), 3)).isEqualTo(new HashVerdict(true, List.of()));
        assertThat(HashVerdict.of(Map.of(1L, 7, 2L, 7), 3)).isEqualTo(new HashVerdict(false, List.of()));
    }

    @Test
    void reportsMembersThatDifferFromMajority() {
        assertThat(HashVerdict.of(Map.of(1L, 7, 2L, 8, 3L, 7), 3).corrupt()).containsExactly(2L);
        // The leader itself may be the corrupt member.
        assertThat(HashVerdict.of(Map.of(1L, 9, 2L, 7, 3L, 7), 3).corrupt()).containsExactly(1L);
        assertThat(HashVerdict.of(Map.of(1L, 7, 2L, 8, 3L, 7, 4L, 9, 5L, 7), 5).corrupt())
                .containsExactly(2L, 4L);
    }

    @Test
    void reportsWholeClusterWithoutMajority() {
        assertThat(HashVerdict.of(Map.of(1L, 7, 2L, 8), 2).corrupt()).containsExactly(0L);
        assertThat(HashVerdict.of(Map.of(1L, 7, 2L, 8), 3).corrupt()).containsExactly(0L);
        assertThat(HashVerdict.of(Map.of(1L, 7, 2L, 8, 3L, 9), 3).corrupt()).containsExactly(0L);
    }

    @Test
    void onlyVotersOutvoteAMember() {
        Set<Long> voters = Set.of(1L, 2L, 3L);
        assertThat(HashVerdict.outvoted(Map.of(1L, 9, 2L, 7, 3L, 7, 4L, 9, 5L, 9), voters))
                .containsExactly(1L, 4L, 5L);
        assertThat(HashVerdict.outvoted(Map.of(1L, 7, 2L, 7), voters)).isEmpty();
        assertThat(HashVerdict.outvoted(Map.of(1L, 9, 2L, 7, 4L, 9, 5L, 9), voters))
                .isNull();
        assertThat(HashVerdict.outvoted(Map.of(1L, 9, 4L, 7, 5L, 7), Set.of(1L)))
                .isNull();
        assertThat(HashVerdict.outvoted(Map.of(1L, 7, 4L, 7), Set.of(1L))).isEmpty();
    }

    @Test
    void treatsMalformedResponseAsSilent() {
        assertThat(HashReply.decode(new HashReply(HashReply.State.KNOWN, -5).encode()))
                .isEqualTo(new HashReply(HashReply.State.KNOWN, -5));
        assertThat(HashReply.decode(new byte[0])).isEqualTo(HashReply.SILENT);
        assertThat(HashReply.decode(new byte[] {3, 0, 0, 0, 0})).isEqualTo(HashReply.SILENT);
        assertThat(HashReply.decode(new byte[] {-1, 0, 0, 0, 0})).isEqualTo(HashReply.SILENT);
        assertThat(HashPoint.decode(new HashPoint(5, -1).encode())).isEqualTo(new HashPoint(5, -1));
    }
}
