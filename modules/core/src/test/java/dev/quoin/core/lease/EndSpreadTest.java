package dev.quoin.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests that leases never expire faster than the revocation rate, regardless of the order in which they are added, and
 * that no lease expires early.
 */
class EndSpreadTest {
    private final ExpirySpreader spread = new ExpirySpreader();

    @Test
    void fewLeasesKeepTheirExpiry() {
        for (int i = 0; i < ExpirySpreader.FEW; i++) {
            assertThat(spread.assignExpiry(7 * LeaseTiming.SECOND)).isEqualTo(7 * LeaseTiming.SECOND);
        }
        assertThat(spread.assignExpiry(7 * LeaseTiming.SECOND)).isGreaterThan(7 * LeaseTiming.SECOND);
    }

    @Test
    void spreadsMillionSimultaneousExpiries() {
        int leases = 1_000_000;
        List<Long> ends = new ArrayList<>();
        for (int i = 0; i < leases; i++) {
            ends.add(spread.assignExpiry(60 * LeaseTiming.SECOND + 17));
        }
        assertThat(countsBySecond(ends).values()).allMatch(count -> count <= ExpirySpreader.FEW);
        long last = ends.stream().mapToLong(Long::longValue).max().orElseThrow() / LeaseTiming.SECOND;
        assertThat(last).isBetween(60L, 60L + leases / ExpirySpreader.MAX_PER_SECOND);
    }

    @Test
    void spreadsRandomExpiriesWithoutAdvancingAny() {
        Random random = new Random(1);
        List<Long> ends = new ArrayList<>();
        for (int i = 0; i < 100_000; i++) {
            long end = random.nextInt(150) * LeaseTiming.SECOND + random.nextInt(1_000_000_000);
            long placed = spread.assignExpiry(end);
            assertThat(placed).isGreaterThanOrEqualTo(end);
            if (i >= ExpirySpreader.FEW) {
                ends.add(placed);
            }
        }
        assertThat(countsBySecond(ends).values()).allMatch(count -> count <= ExpirySpreader.MAX_PER_SECOND);
    }

    @Test
    void tracksBoundedNumberOfSeconds() {
        long seconds = 100_000;
        for (long second = 0; second < seconds; second++) {
            spread.assignExpiry(second * LeaseTiming.SECOND);
        }
        long untracked = seconds * LeaseTiming.SECOND;
        for (int i = 0; i < ExpirySpreader.FEW; i++) {
            assertThat(spread.assignExpiry(untracked)).isEqualTo(untracked);
            spread.assignExpiry(0);
        }
        assertThat(spread.assignExpiry(0)).isPositive();
    }

    private static Map<Long, Long> countsBySecond(List<Long> ends) {
        return ends.stream().collect(Collectors.groupingBy(end -> end / LeaseTiming.SECOND, Collectors.counting()));
    }
}
