package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.DowngradeRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.HashResponse;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberAddResponse;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.MemberPromoteRequest;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.protocol.rpc.SnapshotResponse;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** The steps for the Maintenance and Cluster services. */
record MaintenanceSteps(MeasuredMember member, Scale scale) {
    private static final int CHECKSUM_BYTES = 32;

    String status() throws IOException, InterruptedException {
        Calls calls = member.calls();
        StatusResponse status = calls.status();
        assertThat(status.getErrorsList()).isEmpty();
        assertThat(calls.call(EtcdMethods.MAINTENANCE_ALARM, AlarmResponse.class)
                        .getAlarmsList())
                .isEmpty();
        calls.call(
                EtcdMethods.MAINTENANCE_MOVE_LEADER,
                MoveLeaderRequest.newBuilder().setTargetID(status.getLeader()).build());
        calls.call(
                EtcdMethods.MAINTENANCE_DOWNGRADE,
                DowngradeRequest.newBuilder()
                        .setAction(DowngradeRequest.DowngradeAction.CANCEL)
                        .build());
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest metrics = HttpRequest.newBuilder(
                            URI.create(member.ports().clientUrl() + "/metrics"))
                    .build();
            assertThat(http.send(metrics, HttpResponse.BodyHandlers.ofString()).body())
                    .contains("etcd_debugging_mvcc_keys_total");
        }
        return "status, alarms, leader transfer, downgrade, metrics";
    }

    String hash() {
        int hash = member.calls()
                .call(EtcdMethods.MAINTENANCE_HASH, HashResponse.class)
                .getHash();
        assertThat(member.calls()
                        .call(EtcdMethods.MAINTENANCE_HASH_KV, HashKVResponse.class)
                        .getHash())
                .isEqualTo(hash);
        return "Hash and HashKV";
    }

    /** Verifies a snapshot's checksum without storing the snapshot. */
    String snapshot() throws NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        AtomicReference<ByteString> last = new AtomicReference<>(ByteString.EMPTY);
        AtomicLong bytes = new AtomicLong();
        AtomicLong firstByteNanos = new AtomicLong();
        long began = System.nanoTime();
        member.calls()
                .read(
                        EtcdMethods.MAINTENANCE_SNAPSHOT,
                        SnapshotRequest.getDefaultInstance(),
                        SnapshotResponse.class,
                        chunk -> {
                            firstByteNanos.compareAndSet(0, System.nanoTime() - began);
                            digest.update(last.getAndSet(chunk.getBlob()).toByteArray());
                            bytes.addAndGet(chunk.getBlob().size());
                        });
        assertThat(last.get().toByteArray()).hasSize(CHECKSUM_BYTES).isEqualTo(digest.digest());
        assertThat(bytes.get()).isGreaterThan((long) scale.keys() * Scale.VALUE_BYTES);
        return (bytes.get() >> 20) + " MiB, first byte after " + firstByteNanos.get() / 1_000_000 + " ms";
    }

    /** Changes a learner that never starts. Its URLs are sockets that this step holds open and never accepts on. */
    String members() throws IOException {
        Calls calls = member.calls();
        try (ServerSocket first = silentPeer();
                ServerSocket second = silentPeer()) {
            long id = calls.call(EtcdMethods.MEMBER_ADD, learner(first), MemberAddResponse.class)
                    .getMember()
                    .getID();
            try {
                assertThat(calls.refusal(EtcdMethods.MEMBER_ADD, learner(second))
                                .getDescription())
                        .isEqualTo("etcdserver: too many learner members in cluster");
                calls.call(
                        EtcdMethods.MEMBER_UPDATE,
                        MemberUpdateRequest.newBuilder()
                                .setID(id)
                                .addPeerURLs(url(second))
                                .build());
                assertThat(calls.refusal(
                                        EtcdMethods.MEMBER_PROMOTE,
                                        MemberPromoteRequest.newBuilder()
                                                .setID(id)
                                                .build())
                                .getDescription())
                        .contains("in sync with leader");
                assertThat(calls.call(EtcdMethods.MEMBER_LIST, MemberListResponse.class)
                                .getMembersCount())
                        .isEqualTo(2);
            } finally {
                calls.call(
                        EtcdMethods.MEMBER_REMOVE,
                        MemberRemoveRequest.newBuilder().setID(id).build());
            }
        }
        return "one learner added, updated and removed; a second is refused";
    }

    private static ServerSocket silentPeer() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static MemberAddRequest learner(ServerSocket peer) {
        return MemberAddRequest.newBuilder()
                .setIsLearner(true)
                .addPeerURLs(url(peer))
                .build();
    }

    private static String url(ServerSocket peer) {
        return "http://127.0.0.1:" + peer.getLocalPort();
    }
}
