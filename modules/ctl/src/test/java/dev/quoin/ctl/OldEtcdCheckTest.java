package dev.quoin.ctl;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code migrate-cluster} refuses an old etcd release only with {@code --strict}. */
class OldEtcdCheckTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | 3.5.32 | --check --strict | false | upgrade etcd to 3.5.33",
                "2 | 3.6.13 | --check --strict | false | upgrade etcd to 3.6.14",
                "2 | 3.7.0 | --check --strict | false | upgrade etcd to 3.7.1",
                "2 | 3.5.33 | --check --strict | true | quoinutl import",
                "1 | 3.5.32 | --check --strict | true | quoinutl import",
                "2 | 3.5.32 | --check | true | quoinutl import",
                "2 | 3.5.32 | --check --strict --to=etcd | false | --strict needs --to=quoin",
            })
    void refusesOldReleaseInMixedCluster(int size, String version, String flags, boolean passes, String text)
            throws IOException {
        try (RecordingMember first = new RecordingMember();
                RecordingMember second = new RecordingMember()) {
            List<RecordingMember> members = List.of(first, second).subList(0, size);
            MemberListResponse.Builder list = MemberListResponse.newBuilder();
            for (int id = 1; id <= size; id++) {
                list.addMembers(Member.newBuilder()
                        .setID(id)
                        .setName("m" + id)
                        .addClientURLs(members.get(id - 1).endpoint()));
            }
            for (int id = 1; id <= size; id++) {
                RecordingMember member = members.get(id - 1);
                ResponseHeader header =
                        ResponseHeader.newBuilder().setMemberId(id).build();
                member.runEtcd();
                member.answer(EtcdMethods.MEMBER_LIST, list.setHeader(header).build());
                member.answer(
                        EtcdMethods.MAINTENANCE_HASH_KV,
                        HashKVResponse.newBuilder().setHeader(header).build());
                member.answer(
                        EtcdMethods.MAINTENANCE_STATUS,
                        StatusResponse.newBuilder()
                                .setHeader(header)
                                .setLeader(1)
                                .setVersion(version)
                                .build());
            }
            String line = "migrate-cluster --discard-v2-keys --endpoints=" + first.endpoint() + " " + flags;

            CommandAssertions.assertResult(line, passes, text);
        }
    }
}
