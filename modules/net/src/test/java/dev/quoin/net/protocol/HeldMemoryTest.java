package dev.quoin.net.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeldMemoryTest {
    @Test
    void refusedShareLeavesRoomForItsCompetitorAtOnce() {
        HeldMemory memory = new HeldMemory(64);
        HeldMemory.Share first = memory.share();
        HeldMemory.Share second = memory.share();
        assertThat(first.holdOrRelease(32)).isTrue();
        assertThat(second.holdOrRelease(32)).isTrue();

        assertThat(first.holdOrRelease(40)).isFalse();
        assertThat(second.holdOrRelease(64)).isTrue();

        first.hold(0);
        assertThat(memory.share().holdOrRelease(1)).isFalse();
    }
}
