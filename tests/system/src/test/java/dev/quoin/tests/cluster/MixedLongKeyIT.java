package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the recovery in {@code docs/migration.md} after etcd has accepted a key that is too long. Requires etcd. */
class MixedLongKeyIT {
    private static final String KEY = "k".repeat(70_000);

    @TempDir
    Path directory;

    @Test
    void exitNamesTheKeyAndRecoveryRestoresTheMember() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        Peer peer = Peer.require();
        List<ServerProgram> programs = List.of(peer.server(), peer.server(), ServerProgram.underTest());
        try (Members members = Members.initialMembers(directory, programs).start()) {
            Member quoin = members.get(2);
            long id = quoin.id();
            putLongKey(members, quoin);
            assertThat(quoin.node().log().toEnd(Eventually.TIMEOUT))
                    .anyMatch(line -> line.contains("a key of 70000 bytes") && line.contains("docs/migration.md"));

            members.left(quoin);
            new Membership(members).remove(id);
            deleteAndCompact(members.leader());
            for (Member etcd : members.all()) {
                etcd.stop();
                etcd.spec().flag("--snapshot-count", "10").flag(peer.flag("--snapshot-catchup-entries"), "10");
                etcd.start();
            }
            long revision = 0;
            try (MemberClient client = members.leader().client()) {
                for (int i = 0; i < 50; i++) {
                    revision = client.put("recovery", "done");
                }
            }
            Member replacement = new Membership(members).add(false);
            members.joined(replacement);
            replacement.start();

            assertThat(replacement.spec().program().kind()).isEqualTo(ServerProgram.Kind.QUOIN);
            members.awaitRevision(revision);
            members.requireEqualHashes(revision);
        }
    }

    private static void putLongKey(Members members, Member quoin) {
        Member leader = members.leader();
        if (leader == quoin) {
            try (MemberClient client = quoin.client()) {
                Membership.moveLeader(client, members.get(0).id());
            }
        }
        quoin.markUnavailable();
        try (MemberClient client = members.leader().client()) {
            client.put(KEY, "value");
        }
        quoin.node().awaitEnd();
    }

    private static void deleteAndCompact(Member etcd) {
        try (MemberClient client = etcd.client()) {
            DeleteRangeRequest deletion = DeleteRangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(KEY))
                    .build();
            client.api().call(EtcdMethods.KV_DELETE_RANGE, deletion, Message.class);
            CompactionRequest compaction = CompactionRequest.newBuilder()
                    .setRevision(client.put("recovery", "begun"))
                    .setPhysical(true)
                    .build();
            client.api().call(EtcdMethods.KV_COMPACT, compaction, Message.class);
        }
    }
}
