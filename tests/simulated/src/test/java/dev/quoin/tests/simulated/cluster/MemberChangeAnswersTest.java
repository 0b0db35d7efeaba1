package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberAddResponse;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import org.junit.jupiter.api.Test;

/**
 * Tests the responses to membership changes. They must be built on the call's event loop, and must give the reason if
 * the state machine vetoed the change.
 */
class MemberChangeAnswersTest {
    @Test
    void engineThreadDoesNotReadStore() throws Exception {
        try (NodeFixture fixture = new NodeFixture()) {
            RecordedCall add = fixture.call(EtcdMethods.MEMBER_ADD, learner("http://localhost:2390"));
            assertThat(MemberAddResponse.parseFrom(add.response()).getMembersCount())
                    .isEqualTo(2);
            assertThat(fixture.viewsOnEngineThread()).isZero();
        }
    }

    /** The error reflects the state at the time of the veto, regardless of later changes. */
    @Test
    void reportsVetoReasonAfterStateChanges() {
        try (NodeFixture fixture = new NodeFixture()) {
            long id = 0x77;
            fixture.log().afterVeto = () -> fixture.log().apply(added(id));
            RecordedCall removal = fixture.call(
                    EtcdMethods.MEMBER_REMOVE,
                    MemberRemoveRequest.newBuilder().setID(id).build());
            assertThat(removal.status()).isEqualTo(StatusCode.NOT_FOUND);
            assertThat(removal.text()).isEqualTo("etcdserver: member not found");
        }
    }

    private static MemberChange added(long id) {
        return new MemberChange(
                MemberChange.Kind.ADD_VOTER,
                id,
                Member.newBuilder()
                        .setID(id)
                        .addPeerURLs("http://localhost:2391")
                        .build()
                        .toByteArray());
    }

    private static MemberAddRequest learner(String url) {
        return MemberAddRequest.newBuilder().addPeerURLs(url).setIsLearner(true).build();
    }
}
