package dev.quoin.tests.compat.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Peer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that etcd and Quoin members work together in one cluster, with either as the leader. */
@Tag("gate")
class MixedClusterIT {
    private static final int MORE_THAN_LOGS_KEEP = 7000;
    private static final long ETCD_QUOTA = 2L << 30;

    @TempDir
    Path folder;

    private MixedCluster cluster;

    @BeforeEach
    void findPeer() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        cluster = new MixedCluster(folder, Peer.require().server());
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Follows the migration and rollback procedures in docs/migration.md. */
    @Test
    void migratesMemberByMemberAndRollsBack() {
        cluster.bootstrap("e1", "e2", "e3");
        cluster.members().putThroughAll("before");
        assertThat(cluster.quoinctl("migrate-cluster", "--check")).contains("quoinutl import --from-etcd");
        cluster.members().lead("e3");
        // The migrate-cluster command is connected to e1, and must keep running while e1 itself is replaced.
        try (BackgroundCommand guide = cluster.quoinctlAt("e1", "migrate-cluster", "--command-timeout=30s")) {
            for (String member : List.of("e1", "e2", "e3")) {
                awaitLine(guide, "On the machine of " + member);
                cluster.migrate(member, true);
                cluster.members().putThroughAll("with a Quoin at " + member);
                cluster.members().assertSameHash();
            }
            awaitLine(guide, "All members are quoin.");
        }
        assertThat(cluster.quoinctl("migrate-cluster", "--check", "--to=etcd", "--etcd-version=3.5"))
                .contains("--etcd-version 3.5");
        // The members now use Quoin's own peer protocol, with the same data.
        cluster.restart("e1");
        cluster.members().putThroughAll("started again");
        // Roll e2 back under difficult conditions. The cluster version is now 3.7, which an older etcd does not
        // support. The others also compact their logs while e2 is stopped, so it must catch up from a snapshot.
        Members.until(
                "they agree on 3.7",
                () -> cluster.members().status("e1").getStorageVersion().startsWith("3.7"));
        cluster.migrate("e2", false, () -> cluster.members().fill(MORE_THAN_LOGS_KEEP));
        cluster.members().putThroughAll("with an etcd again");
        cluster.members().assertSameHash();
    }

    @Test
    void quoinMemberJoinsAndLeadsEtcdCluster() {
        cluster.bootstrap("e1", "e2");
        cluster.members().putThroughAll("before");
        cluster.join("q1");
        serveEverything("q1");
        serveEverything("e1");
        Members.until(
                "the default quota is etcd's",
                () -> cluster.members().status("q1").getDbSizeQuota() == ETCD_QUOTA);
        cluster.members().lead("q1");
        cluster.remove("e2");
        cluster.members().putThroughAll("without an etcd");
    }

    /**
     * As in etcd, a member cannot join a cluster whose version is higher than its own. An all-Quoin cluster has version
     * 3.7.
     */
    @Test
    void etcdMemberJoinsAndLeadsQuoinCluster() {
        cluster.encrypt();
        if (Peer.require().isOfServedVersion()) {
            cluster.bootstrap("q1", "q2");
        } else {
            cluster.bootstrap("q1", "q2", "e0");
        }
        cluster.members().lead("q1");
        cluster.members().putThroughAll("before");
        cluster.join("e1");
        serveEverything("e1");
        serveEverything("q1");
        cluster.members().lead("e1");
        cluster.remove("q2");
        cluster.members().putThroughAll("without a Quoin");
    }

    /** A member that joins after the log was truncated receives a snapshot. */
    @Test
    void transfersSnapshotsInBothDirections() {
        cluster.bootstrap("e1", "e2");
        cluster.members().fill(MORE_THAN_LOGS_KEEP);
        cluster.join("q1");
        assertThat(cluster.hasLogged("q1", "receiving snapshot")).isTrue();
        cluster.members().assertSameHash();
        cluster.members().lead("q1");
        cluster.members().fill(MORE_THAN_LOGS_KEEP);
        cluster.join("e3");
        assertThat(cluster.hasLogged("q1", "sending snapshot")).isTrue();
        cluster.members().assertSameHash();
        cluster.awaitSameVersion("e3", "q1");
        cluster.restart("e3");
        cluster.members().assertSameHash();
    }

    @Test
    void bootstrapsMixedCluster() {
        cluster.bootstrap("e1", "q1", "q2");
        serveEverything("e1");
        serveEverything("q1");
        // The cluster version is the lowest version among the members.
        String version = cluster.members().status("e1").getVersion();
        Members.until(
                "the cluster's version is that of " + version,
                () -> cluster.members().status("q1").getStorageVersion().startsWith(version.substring(0, 3)));
    }

    /** etcd 3.7 exits if it finds certain log entries written by etcd 3.5. */
    @Test
    void newerEtcdJoinsAfterOlderEtcdLeaves() {
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());
        cluster.bootstrap("e1", "q1", "q2");
        cluster.members().lead("q1");
        cluster.members().putThroughAll("with an earlier one");
        cluster.remove("e1");
        Members.until(
                "the cluster's version is 3.7",
                () -> cluster.members().status("q1").getStorageVersion().startsWith("3.7"));
        cluster.join("n1");
        cluster.members().putThroughAll("with a later one");
        cluster.members().assertSameHash();
    }

    private static void awaitLine(BackgroundCommand command, String beginning) {
        command.output().awaitLine(line -> line.startsWith(beginning), Members.TIMEOUT, beginning);
    }

    /** Makes the given member the leader, compacts, and tests writes and leases through every member. */
    private void serveEverything(String leader) {
        cluster.members().lead(leader);
        cluster.members().putThroughAll("led by " + leader);
        StatusResponse status = cluster.members().status(leader);
        try (ApiClient client = cluster.members().client(leader)) {
            client.call(
                    EtcdMethods.KV_COMPACT,
                    CompactionRequest.newBuilder()
                            .setRevision(status.getHeader().getRevision())
                            .build(),
                    Message.class);
        }
        for (String member : cluster.names()) {
            try (ApiClient client = cluster.members().client(member)) {
                long lease = client.call(
                                EtcdMethods.LEASE_GRANT,
                                LeaseGrantRequest.newBuilder().setTTL(60).build(),
                                LeaseGrantResponse.class)
                        .getID();
                client.call(
                        EtcdMethods.KV_PUT,
                        PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("leased"))
                                .setLease(lease)
                                .build(),
                        Message.class);
                // Only the leader knows the remaining TTL, so followers forward the request.
                LeaseTimeToLiveResponse left = client.call(
                        EtcdMethods.LEASE_TIME_TO_LIVE,
                        LeaseTimeToLiveRequest.newBuilder()
                                .setID(lease)
                                .setKeys(true)
                                .build(),
                        LeaseTimeToLiveResponse.class);
                assertThat(left.getTTL())
                        .as("asked at %s, led by %s", member, leader)
                        .isBetween(1L, 60L);
                assertThat(left.getKeysList()).containsExactly(ByteString.copyFromUtf8("leased"));
            }
        }
        cluster.members().assertSameHash();
    }
}
