package dev.quoin.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import org.junit.jupiter.api.Test;

class LoggedRevocationsTest {
    private final LoggedRevocations revocations = new LoggedRevocations();

    @Test
    void anyLeaseMayBeRevokedIfTheEngineHasNoPreviews() {
        assertThat(revocations.mayBePending(1)).isTrue();

        revocations.appended(1, new byte[0]);

        assertThat(revocations.mayBePending(1)).isFalse();
    }

    @Test
    void droppedRevocationStaysPendingUntilItIsApplied() {
        for (long id = 1; id <= LoggedRevocations.MAX_UNAPPLIED + 1; id++) {
            revocations.appended(
                    id,
                    InternalRaftRequest.newBuilder()
                            .setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(id))
                            .build()
                            .toByteArray());
        }
        assertThat(revocations.contains(1)).isFalse();
        assertThat(revocations.mayBePending(1)).isTrue();

        revocations.applied(1);

        assertThat(revocations.mayBePending(1)).isFalse();
        assertThat(revocations.mayBePending(2)).isTrue();
    }
}
