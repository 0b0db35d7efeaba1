package dev.quoin.consensus.raft.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.consensus.raft.algorithm.log.MemoryStorage;
import dev.quoin.consensus.raft.algorithm.read.ReadOnlyOption;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the validation of settings. */
class RaftConfigTest {
    private static void refused(long id, String why, Consumer<RaftConfigBuilder> settings) {
        RaftConfigBuilder builder = RaftConfig.builder(id, new MemoryStorage()).randomInt(bound -> 0);
        settings.accept(builder);
        assertThatThrownBy(builder::build)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(why);
    }

    @Test
    void acceptsValidSettings() {
        RaftConfig config =
                RaftConfig.builder(1, new MemoryStorage()).randomInt(bound -> 0).build();
        assertThat(config.preVote()).isTrue();
        assertThat(config.checkQuorum()).isTrue();
    }

    @Test
    void reportsInvalidSettings() {
        refused(0, "the member ID must not be 0", b -> {});
        refused(-1, "the member ID is reserved for the log and apply threads", b -> {});
        refused(-2, "the member ID is reserved for the log and apply threads", b -> {});
        refused(1, "heartbeatTick must be positive", b -> b.heartbeatTick(0));
        refused(1, "electionTick must exceed heartbeatTick", b -> b.electionTick(1));
        refused(1, "maxSizePerMessage must not be negative", b -> b.maxSizePerMessage(-1));
        refused(1, "maxCommittedSizePerReady must be positive", b -> b.maxCommittedSizePerReady(0));
        refused(1, "maxUncommittedSize must be positive", b -> b.maxUncommittedSize(0));
        refused(1, "maxInflightMessages must be positive", b -> b.maxInflightMessages(0));
        refused(
                1,
                "maxInflightBytes must be at least maxSizePerMessage",
                b -> b.maxInflightBytes(5).maxSizePerMessage(6));
        refused(
                1,
                "lease-based reads require checkQuorum",
                b -> b.checkQuorum(false).readOnlyOption(ReadOnlyOption.LEASE_BASED));
        assertThatThrownBy(() -> RaftConfig.builder(1, new MemoryStorage()).build())
                .hasMessage("randomInt must be set");
    }
}
