package dev.quoin.tests.simulated.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.election.CampaignRequest;
import dev.quoin.protocol.election.CampaignResponse;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.election.LeaderResponse;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests campaigns that fail or wait. Locks share that code. */
class ContendersTest {
    private final NodeFixture fixture = new NodeFixture();

    @BeforeEach
    void grantLeases() {
        for (long id = 1; id <= 2; id++) {
            fixture.callSuccessfully(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setID(id).setTTL(3600).build());
        }
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void failedWaitRemovesOnlyTheKeyThatItCreated() throws Exception {
        fixture.callSuccessfully(EtcdMethods.ELECTION_CAMPAIGN, campaign("e", 1));
        fixture.log().holdBarriers();
        fixture.callSuccessfully(EtcdMethods.ELECTION_CAMPAIGN, campaign("e", 1));
        assertThat(fixture.call(EtcdMethods.ELECTION_CAMPAIGN, campaign("e", 2)).text())
                .contains("timed out");
        fixture.log().releaseBarriers();
        runSeconds(1);
        RangeRequest candidates = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("e/"))
                .setRangeEnd(ByteString.copyFromUtf8("e0"))
                .build();
        assertThat(RangeResponse.parseFrom(fixture.callSuccessfully(EtcdMethods.KV_RANGE, candidates))
                        .getKvsList())
                .extracting(record -> record.getKey().toStringUtf8())
                .containsExactly("e/1");
    }

    @Test
    void limitsTheMemoryOfWaitingCandidatesUntilTheyLeave() {
        String name = "e".repeat(60_000);
        fixture.callSuccessfully(EtcdMethods.ELECTION_CAMPAIGN, campaign(name, 1));
        List<RecordedCall> waiting = new ArrayList<>();
        do {
            waiting.add(fixture.begin(EtcdMethods.ELECTION_CAMPAIGN, campaign(name, 2)));
            fixture.host.simulation().runFor(Duration.ofMillis(50));
        } while (!waiting.getLast().isEnded() && waiting.size() < 200);
        assertThat(waiting.getLast().text()).contains("too many requests");
        waiting.forEach(RecordedCall::cancel);
        runSeconds(2);
        fixture.callSuccessfully(EtcdMethods.ELECTION_CAMPAIGN, campaign(name, 1));
    }

    @Test
    void cancelledCallSparesTheKeyOfItsRetry() throws Exception {
        fixture.callSuccessfully(EtcdMethods.ELECTION_CAMPAIGN, campaign("e", 1));
        RecordedCall first = fixture.begin(EtcdMethods.ELECTION_CAMPAIGN, campaign("e", 2));
        fixture.host.simulation().runFor(Duration.ofMillis(100));
        first.cancel();
        RecordedCall retry = fixture.begin(EtcdMethods.ELECTION_CAMPAIGN, campaign("e", 2));
        runSeconds(2);
        revoke(1);
        fixture.run("the retry wins", retry::isEnded);

        LeaderRequest leader =
                LeaderRequest.newBuilder().setName(ByteString.copyFromUtf8("e")).build();
        assertThat(LeaderResponse.parseFrom(fixture.callSuccessfully(EtcdMethods.ELECTION_LEADER, leader))
                        .getKv()
                        .getKey())
                .isEqualTo(
                        CampaignResponse.parseFrom(retry.response()).getLeader().getKey());
    }

    @Test
    void candidateWithoutKeyDoesNotWin() {
        fixture.callSuccessfully(EtcdMethods.ELECTION_CAMPAIGN, campaign("e", 1));
        RecordedCall second = fixture.begin(EtcdMethods.ELECTION_CAMPAIGN, campaign("e", 2));
        runSeconds(1);
        revoke(2);
        revoke(1);
        fixture.run("the wait ends", second::isEnded);

        assertThat(second.text()).isEqualTo("election: not leader");
    }

    private void revoke(long lease) {
        fixture.callSuccessfully(
                EtcdMethods.LEASE_REVOKE,
                LeaseRevokeRequest.newBuilder().setID(lease).build());
    }

    private void runSeconds(int seconds) {
        fixture.host.simulation().runFor(Duration.ofSeconds(seconds));
    }

    private static CampaignRequest campaign(String name, long lease) {
        return CampaignRequest.newBuilder()
                .setName(ByteString.copyFromUtf8(name))
                .setLease(lease)
                .build();
    }
}
