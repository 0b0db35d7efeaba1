package dev.quoin.core.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.Pages;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.peer.PeerStatus;
import dev.quoin.protocol.peer.PeerStatusRequest;
import dev.quoin.protocol.peer.PeerVersion;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.MemberPromoteRequest;
import dev.quoin.testkit.consensus.Answer;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the client and server sides of etcd's peer HTTP protocol against each other. */
class EtcdPeerRpcsTest {
    private static final URI PEER = URI.create("http://m2:2380");
    private static final PeerStatusRequest DETAILS =
            PeerStatusRequest.newBuilder().setDetails(true).build();

    private final Simulation simulation = new Simulation(1);
    private final SimNetwork network = new SimNetwork(simulation);
    private final PeerHub asking = new PeerHub(network.connect(1));
    private final PeerHub leader = new PeerHub(network.connect(2));
    private final List<PageRequest> requested = new ArrayList<>();

    private Answer<byte[]> query(String rpc, byte[] request) {
        Answer<byte[]> reply = new Answer<>();
        asking.call(PEER, rpc, request, reply);
        simulation.runUntil("an answer", reply::isAnswered, Duration.ofMinutes(1));
        return reply;
    }

    private byte[] reply(String rpc, MessageLite request) {
        return Objects.requireNonNull(query(rpc, request.toByteArray()).result());
    }

    /** Serves the leader's endpoints and records the requests. */
    private void servePages() {
        Pages pages = new EtcdPages(leader, (request, reply) -> reply.accept(Page.text("[]")));
        network.serve(PEER, path -> (request, reply) -> {
            if (path.equals("/version")) {
                reply.accept(Page.text("{\"etcdserver\":\"3.6.5\"}"));
            } else {
                requested.add(request);
                Objects.requireNonNull(pages.page(path)).serve(request, reply);
            }
        });
    }

    private void servePage(int status, String cluster, String text) {
        network.serve(PEER, path -> (request, reply) -> {
            requested.add(request);
            reply.accept(Page.of(status, "application/json", Map.of("X-Etcd-Cluster-ID", cluster), text));
        });
    }

    /** Returns the lease ID, which is the same field in both lease RPCs. */
    private static long lease(byte[] request) {
        try {
            return LeaseTimeToLiveRequest.parseFrom(request).getID();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void leasesAreRenewed() throws Exception {
        servePages();
        leader.respond("lease-keep-alive", (request, reply) -> {
            long id = lease(request);
            reply.done(LeaseKeepAliveResponse.newBuilder()
                    .setID(id)
                    .setTTL(id == 5 ? 60 : 0)
                    .build()
                    .toByteArray());
        });
        for (long id : new long[] {5, 6}) {
            LeaseKeepAliveResponse renewed = LeaseKeepAliveResponse.parseFrom(reply(
                    "lease-keep-alive",
                    LeaseKeepAliveRequest.newBuilder().setID(id).build()));
            assertThat(renewed.getID()).isEqualTo(id);
            assertThat(renewed.getTTL()).isEqualTo(id == 5 ? 60 : 0);
        }
        assertThat(requested).extracting(PageRequest::path).containsOnly("/leases");
    }

    @Test
    void missingEndpointIsNotReportedAsMissingLease() {
        servePage(404, "", "404 page not found");
        assertThat(query("lease-keep-alive", new byte[0]).failure()).isEqualTo(Reason.IO);
        assertThat(query("lease-time-to-live", new byte[0]).failure()).isEqualTo(Reason.IO);
    }

    @Test
    void returnsRemainingTtl() throws Exception {
        servePages();
        leader.respond("lease-time-to-live", (request, reply) -> {
            long id = lease(request);
            reply.done(LeaseTimeToLiveResponse.newBuilder()
                    .setID(id)
                    .setTTL(id == 5 ? 7 : -1)
                    .addKeys(ByteString.copyFromUtf8("key"))
                    .build()
                    .toByteArray());
        });
        LeaseTimeToLiveRequest rpc =
                LeaseTimeToLiveRequest.newBuilder().setID(5).setKeys(true).build();
        LeaseTimeToLiveResponse left = LeaseTimeToLiveResponse.parseFrom(reply("lease-time-to-live", rpc));
        assertThat(left.getTTL()).isEqualTo(7);
        assertThat(left.getKeysList()).containsExactly(ByteString.copyFromUtf8("key"));
        // etcd exits if the response has no header.
        assertThat(left.hasHeader()).isTrue();
        LeaseTimeToLiveResponse gone = LeaseTimeToLiveResponse.parseFrom(
                reply("lease-time-to-live", rpc.toBuilder().setID(6).build()));
        assertThat(gone.getTTL()).isEqualTo(-1);
        // The tag of field 1, its length, and then the request.
        assertThat(requested.getFirst().body()).startsWith(0x0a, rpc.getSerializedSize());
    }

    @Test
    void propagatesPromotionErrors() {
        servePages();
        for (EtcdError error :
                List.of(EtcdError.MEMBER_NOT_FOUND, EtcdError.MEMBER_NOT_LEARNER, EtcdError.LEARNER_NOT_READY)) {
            leader.respond("member-promote", (request, reply) -> reply.done(LeaderVerdict.of(error)));
            assertThat(LeaderVerdict.error(promote())).isEqualTo(error);
        }
        leader.respond("member-promote", (request, reply) -> reply.done(LeaderVerdict.of(null)));
        assertThat(LeaderVerdict.error(promote())).isNull();
        assertThat(requested).extracting(PageRequest::path).containsOnly("/members/promote/18446744073709551615");
    }

    private byte[] promote() {
        return reply(
                "member-promote", MemberPromoteRequest.newBuilder().setID(-1).build());
    }

    @Test
    void readsMembersFromHttpEndpoint() throws Exception {
        servePage(
                200,
                "cdf818194e3a8c32",
                "[{\"id\":9372538179322589801,\"peerURLs\":[\"http://m2:2380\"],\"name\":\"two\","
                        + "\"clientURLs\":[\"http://m2:2379\"]}]\n");
        MemberListResponse members = MemberListResponse.parseFrom(
                Objects.requireNonNull(query("members", new byte[0]).result()));
        assertThat(members.getHeader().getClusterId()).isEqualTo(0xcdf818194e3a8c32L);
        assertThat(members.getMembersList()).singleElement().satisfies(member -> {
            assertThat(member.getID()).isEqualTo(Long.parseUnsignedLong("9372538179322589801"));
            assertThat(member.getName()).isEqualTo("two");
        });
    }

    /**
     * etcd may return the hash that it computed during a compaction. That hash is valid for only one compacted
     * revision.
     */
    @Test
    void comparesHashesOnlyAtSameCompactedRevision() {
        servePage(200, "1", "{\"hash\":4294967295,\"compact_revision\":10,\"hash_revision\":20}");
        assertThat(hash(20, 10)).isEqualTo(new byte[] {4, -1, -1, -1, -1});
        assertThat(hash(20, 15)).startsWith(2);
        assertThat(new String(requested.getFirst().body(), US_ASCII)).isEqualTo("{\"revision\":20}");
        servePage(400, "1", "mvcc: required revision has been compacted\n");
        assertThat(hash(20, 10)).startsWith(2);
        servePage(400, "1", "mvcc: required revision is a future revision\n");
        assertThat(hash(20, 10)).startsWith(1);
    }

    private byte[] hash(long revision, long compacted) {
        byte[] point =
                ByteBuffer.allocate(16).putLong(revision).putLong(compacted).array();
        return Objects.requireNonNull(query("compact-hash", point).result());
    }

    /** Without TLS, etcd's own gRPC server receives Quoin's RPC and rejects it. */
    @Test
    void fallsBackToEtcdProtocolIfRpcIsUnsupported() throws Exception {
        network.locate(PEER, 2);
        leader.respond(
                "members",
                (request, reply) -> reply.failed(new ClusterException(Reason.UNSUPPORTED, "unknown service")));
        servePage(200, "c1", "[]");
        assertThat(MemberListResponse.parseFrom(Objects.requireNonNull(
                                query("members", new byte[0]).result()))
                        .getHeader()
                        .getClusterId())
                .isEqualTo(0xc1);
    }

    @Test
    void ignoresEtcdAtOutdatedUrlOfConnectedMember() {
        servePage(200, "c2", "{\"etcdserver\":\"3.6.5\"}");
        query(VersionRpc.METHOD, new byte[0]);
        connectEchoingLeader("lease-keep-alive");

        assertThat(query("lease-keep-alive", new byte[] {8, 1}).result()).containsExactly(8, 1);

        leader.close();
        assertThat(query("lease-keep-alive", new byte[] {8, 1}).result()).isNull();
    }

    @Test
    void sendsNoClientTokenToQuoinLeader() {
        connectEchoingLeader("member-promote");
        MemberPromoteRequest plain = MemberPromoteRequest.newBuilder().setID(3).build();

        assertThat(reply(
                        "member-promote",
                        PrivateFields.text(plain.toBuilder(), "token").build()))
                .isEqualTo(plain.toByteArray());
    }

    private void connectEchoingLeader(String rpc) {
        leader.respond(rpc, (request, reply) -> reply.done(request));
        leader.start(null);
        network.locate(PEER, 2);
        asking.setPeer(2, List.of(PEER));
    }

    @Test
    void malformedResponseIsIoError() {
        servePage(200, "", "<html>");
        assertThat(query("members", new byte[0]).failure()).isEqualTo(Reason.IO);
    }

    @Test
    void usesOwnProtocolAfterPeerIsMigrated() {
        servePage(200, "c1", "{\"etcdserver\":\"3.6.5\"}");
        query(VersionRpc.METHOD, new byte[0]);
        servePage(200, "c1", "{\"etcdserver\":\"3.7.1\",\"quoin\":{}}");
        assertThat(query("echo", new byte[0]).failure()).isEqualTo(Reason.UNSUPPORTED);
        query(VersionRpc.METHOD, new byte[0]);
        // The RPC now reaches the network, where no member serves it.
        assertThat(query("echo", new byte[0]).failure()).isEqualTo(Reason.IO);
    }

    /** A member that starts between the two attempts of an RPC responds to the second one, in etcd's protocol. */
    @Test
    void restartedQuoinMemberIsNotMistakenForEtcd() {
        for (int status : new int[] {200, 503}) {
            servePage(status, "c1", "{\"hash\":1,\"etcdserver\":\"3.7.1\",\"quoin\":{}}");
            query("compact-hash", new byte[16]);
            simulation.runFor(Duration.ofSeconds(1));
            assertThat(query("hash-mismatch", new byte[0]).failure()).isEqualTo(Reason.IO);
        }
    }

    @Test
    void statusOfEtcdHasItsVersion() throws Exception {
        servePage(200, "c1", "{\"etcdserver\":\"3.6.5\"}");

        PeerVersion version =
                PeerStatus.parseFrom(reply(StatusRpc.METHOD, DETAILS)).getVersion();

        assertThat(version.getServer()).isEqualTo("3.6.5");
        assertThat(version.getEtcd()).isTrue();
    }

    /** On a shared log, 60597e31 refuses an unknown RPC as etcd does. Its version page lacks its quota. */
    @Test
    void statusOfQuoinDoesNotComeFromTheVersionPage() {
        network.locate(PEER, 2);
        leader.respond(
                StatusRpc.METHOD, (_, reply) -> reply.failed(new ClusterException(Reason.UNSUPPORTED, "unknown")));
        leader.start(null);
        servePage(200, "c1", "{\"etcdserver\":\"3.7.1\",\"quoin\":{}}");

        assertThat(query(StatusRpc.METHOD, DETAILS.toByteArray()).failure()).isEqualTo(Reason.UNSUPPORTED);
    }

    @Test
    void recognizesEtcdAfterAnyRpc() {
        servePage(200, "c1", "{\"hash\":1,\"etcdserver\":\"3.6.5\"}");
        query("compact-hash", new byte[16]);
        simulation.runFor(Duration.ofSeconds(1));
        assertThat(query("hash-mismatch", new byte[0]).failure()).isEqualTo(Reason.UNSUPPORTED);
    }
}
