package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.read.ReadState;
import dev.quoin.consensus.raft.algorithm.support.Peer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a read completes only with the response to a request that was sent after the read began. */
class ReadBarriersTest {
    private static final long RETRY = 10;

    private final RaftNode node = Peer.oneOfThree(builder -> {}).node;
    private final List<Long> indexes = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(longs = {100, -2, Long.MAX_VALUE - 1})
    void lateResponseOfAnEarlierRoundCompletesNoRead(long firstId) {
        ReadBarriers barriers = new ReadBarriers(firstId, RETRY, 100 * RETRY);
        read(barriers, 0);
        barriers.tick(node, RETRY);
        barriers.onResponse(new ReadState(5, firstId));
        barriers.applied(5);
        assertThat(indexes).containsExactly(5L);

        read(barriers, RETRY);
        // The response to the retry of the first round, and one to a request of an earlier process.
        barriers.onResponse(new ReadState(5, firstId + 1));
        barriers.onResponse(new ReadState(5, firstId + 3));
        barriers.applied(5);
        assertThat(indexes).containsExactly(5L);

        barriers.onResponse(new ReadState(6, firstId + 2));
        barriers.applied(5);
        assertThat(indexes).containsExactly(5L);
        barriers.applied(6);
        assertThat(indexes).containsExactly(5L, 6L);
    }

    private void read(ReadBarriers barriers, long now) {
        barriers.add(new Completion<>() {
            @Override
            public void done(Long index) {
                indexes.add(index);
            }

            @Override
            public void failed(ClusterException cause) {
                throw new AssertionError(cause);
            }
        });
        barriers.begin(node, now);
    }
}
