package dev.quoin.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ElectionLimit;
import dev.quoin.core.history.AppliedHistory;
import dev.quoin.core.history.HistorySummary;
import dev.quoin.core.peer.Greeting.Flag;
import dev.quoin.core.peer.PeerReport.LogState;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerMessagesTest {
    private static final LogFloor FLOOR = new LogFloor(9, 100, 3);

    private static HistorySummary longHistory() {
        AppliedHistory history = new AppliedHistory();
        history.keep();
        for (long index = 1; index < 10_000; index++) {
            history.add(index, 2 + index / 10, index);
        }
        return history.summary();
    }

    @Test
    void greetingFitsIntoAHandshakeAndMayGrowButNotShrink() {
        Claim claim = new Claim(1, 2, 3, longHistory().brief());
        Greeting greeting = new Greeting(EnumSet.of(Flag.DIALS, Flag.COMPARES), claim, 4, 5, FLOOR);
        byte[] bytes = greeting.encode();

        assertThat(bytes).hasSizeLessThanOrEqualTo(256);
        assertThat(Greeting.decode(Arrays.copyOf(bytes, bytes.length + 8)).encode())
                .isEqualTo(bytes);
        for (int length = 0; length < bytes.length; length++) {
            assertThat(Greeting.decode(Arrays.copyOf(bytes, length))).isNull();
        }
    }

    @Test
    void readsGreetingWithoutHistory() {
        byte[] bytes = HexFormat.of().parseHex("0105" + "%016x".repeat(7).formatted(1, 2, 3, 4, 9, 100, 3));

        assertThat(Greeting.decode(bytes))
                .isEqualTo(new Greeting(
                        EnumSet.of(Flag.DIALS, Flag.RECENT_REPORT),
                        new Claim(1, 2, 0, HistorySummary.EMPTY),
                        3,
                        4,
                        FLOOR));
    }

    @Test
    void reportMayGrowButNotShrink() {
        LogState log = new LogState(true, 4, 5, 6, FLOOR, List.of(7L, 8L));
        Claim claim = new Claim(1, 2, 3, longHistory().recent());
        byte[] bytes = new PeerReport(claim, log, 10, 11, new ElectionLimit(12, 13, 14)).encode();

        assertThat(PeerReport.isReport(bytes)).isTrue();
        assertThat(PeerReport.decode(Arrays.copyOf(bytes, bytes.length + 8)).encode())
                .isEqualTo(bytes);
        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThat(PeerReport.isReport(truncated) && PeerReport.decode(truncated) != null)
                    .isFalse();
        }
    }
}
