package dev.quoin.consensus.raft.runtime.propose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecentNumbersTest {
    @ParameterizedTest
    @ValueSource(longs = {0, -5000, Long.MAX_VALUE - 5000, (1L << 32) - 5000})
    void acceptsEachNumberOnceHoweverManyFollow(long first) {
        RecentNumbers numbers = new RecentNumbers();

        assertThat(LongStream.range(0, 20_000).filter(i -> numbers.isNew(first + (i ^ 1))))
                .hasSize(20_000);
        assertThat(LongStream.range(0, 20_000).filter(i -> numbers.isNew(first + i)))
                .isEmpty();
        assertThat(numbers.isNew(first - (1L << 40))).as("another sender").isTrue();
    }
}
