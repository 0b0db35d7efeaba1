package dev.quoin.ctl.command.cost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.cost.CostMinute;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockAlignmentTest {
    private static final long NOW = Instant.parse("2027-01-08T12:03:20Z").toEpochMilli();

    /** Returns three whole minutes and 20 s, of which each has its own clock error. */
    private static ClockAlignment.Received member(long... errors) {
        List<CostMinute> minutes = new ArrayList<>();
        for (int i = 0; i < errors.length; i++) {
            minutes.add(CostMinute.newBuilder()
                    .setStartMillis(NOW - 200_000 + i * 60_000L + errors[i])
                    .setDurationMillis(i == errors.length - 1 ? 20_000 : 60_000)
                    .build());
        }
        return new ClockAlignment.Received(new MemberCosts(1, "m", minutes, ""), NOW);
    }

    @ParameterizedTest
    @ValueSource(longs = {600_000, -600_000, 86_400_000})
    void movesTheMinutesOfAClockThatIsWrongOrHasJumped(long error) {
        List<MemberCosts> aligned = ClockAlignment.align(
                List.of(member(0, 0, 0, 0), member(error, error, error, error), member(0, 0, -error, -error)));

        assertThat(aligned).containsOnly(member(0, 0, 0, 0).costs());
    }

    @Test
    void keepsTheMembersTimesIfThisMachineIsWrong() {
        ClockAlignment.Received member = member(600_000, 600_000, 600_000, 600_000);

        assertThat(ClockAlignment.align(List.of(member, member, member))).containsOnly(member.costs());
    }
}
