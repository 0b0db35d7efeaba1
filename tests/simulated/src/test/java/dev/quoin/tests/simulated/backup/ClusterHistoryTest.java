package dev.quoin.tests.simulated.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import org.junit.jupiter.api.Test;

class ClusterHistoryTest {
    @Test
    void stateOfAnEarlierReleaseHasAnIdThatSurvivesTheRemovalOfItsMember() {
        try (StorageBackend backend = NodeFixture.emptyBackend();
                WriteTxn txn = backend.begin()) {
            assertThat(ClusterHistory.of(txn)).isNull();
            for (long id = 1; id <= 2; id++) {
                ClusterTable.put(txn, Member.newBuilder().setID(id).build());
                ClusterTable.directoryId(txn, id, 100 + id);
            }
            ClusterHistory expected = new ClusterHistory(101, false, 0);
            assertThat(ClusterHistory.of(txn)).isEqualTo(expected);

            ClusterTable.remove(txn, 1);
            assertThat(ClusterHistory.of(txn)).isEqualTo(expected);
        }
    }

    @Test
    void rejectsATruncatedRow() {
        try (StorageBackend backend = NodeFixture.emptyBackend();
                WriteTxn txn = backend.begin()) {
            txn.put(Tables.META, "history".getBytes(US_ASCII), new byte[11]);

            assertThatThrownBy(() -> ClusterHistory.of(txn)).hasMessageContaining("has 11 bytes");
        }
    }
}
