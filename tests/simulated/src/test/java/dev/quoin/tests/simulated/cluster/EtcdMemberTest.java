package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.transport.Page;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.cluster.ChangeContext;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.membership.ClusterMemberAttrSetRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a member avoids log entries that an etcd member would treat differently. */
class EtcdMemberTest {
    private static final long ETCD = 2;
    private static final long LEASE = 7;
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    private final NodeFixture.SimulatedHome home = new NodeFixture.SimulatedHome();
    private final NodeFixture member = new NodeFixture(FeatureOptions.DEFAULT, AuditHook.NONE, home);

    @AfterEach
    void close() {
        member.close();
    }

    @Test
    void doesNotCheckpointLeases() {
        addEtcd("3.7.1");
        grantAndAwaitCheckpointInterval();
        assertThat(checkpoint()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clearsCheckpointsThatPrecedeEtcdMember(boolean etcdLeads) {
        grantAndAwaitCheckpointInterval();
        assertThat(checkpoint()).isPositive();
        if (etcdLeads) {
            member.log().lead(ETCD);
        }
        addEtcd("3.7.1");
        assertThat(checkpoint()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"3.6.14,false", "3.7.1,true"})
    void writingTransactionReadsAtRevisionOnlyWithEtcd37(String version, boolean served) {
        addEtcd(version);
        assertThat(member.call(EtcdMethods.KV_TXN, putAnd(range().setRevision(1)))
                        .isOk())
                .isEqualTo(served);
        assertThat(member.call(EtcdMethods.KV_TXN, putAnd(range())).isOk()).isTrue();
    }

    /** -1 fails only after the first compaction, which could precede the entry in the log. */
    @ParameterizedTest
    @ValueSource(longs = {-1, -2})
    void writingTransactionCannotReadAtNegativeRevisionWithEtcd36(long revision) {
        addEtcd("3.6.14");
        assertThat(member.call(EtcdMethods.KV_TXN, putAnd(range().setRevision(revision)))
                        .text())
                .contains("not capable");
    }

    @Test
    void memberWithoutDirectoryIdCountsAsEtcdWhileItIsDown() {
        Member started =
                Member.newBuilder().setID(ETCD).addPeerURLs("http://etcd:2380").build();
        member.log().apply(ChangeContext.change(MemberChange.Kind.ADD_VOTER, started, true));
        ClusterMemberAttrSetRequest.Builder published =
                ClusterMemberAttrSetRequest.newBuilder().setMemberID(ETCD);
        published.getMemberAttributesBuilder().setName("etcd").addClientUrls("http://etcd:2379");
        member.log().apply(InternalRaftRequest.newBuilder().setID(1).setClusterMemberAttrSet(published));
        member.host.simulation().runFor(Duration.ofSeconds(5));

        assertThat(member.call(EtcdMethods.KV_TXN, putAnd(range().setRevision(1)))
                        .text())
                .contains("not capable");
    }

    private static RangeRequest.Builder range() {
        return RangeRequest.newBuilder().setKey(KEY);
    }

    private static TxnRequest putAnd(RangeRequest.Builder range) {
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(KEY)))
                .addSuccess(RequestOp.newBuilder().setRequestRange(range))
                .build();
    }

    private void addEtcd(String version) {
        String url = "http://etcd:2380";
        home.network.serve(
                URI.create(url),
                path -> (request, reply) -> reply.accept(Page.text("{\"etcdserver\":\"" + version + "\"}")));
        Member added = Member.newBuilder().setID(ETCD).addPeerURLs(url).build();
        member.log().apply(ChangeContext.change(MemberChange.Kind.ADD_VOTER, added, true));
        member.host.simulation().runFor(Duration.ofSeconds(15));
    }

    private void grantAndAwaitCheckpointInterval() {
        member.callSuccessfully(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(400).build());
        member.host.simulation().runFor(Duration.ofSeconds(305));
    }

    private long checkpoint() {
        try (ReadView view = member.backend().openView()) {
            return LeaseTable.find(view, LEASE).remainingSeconds();
        }
    }
}
