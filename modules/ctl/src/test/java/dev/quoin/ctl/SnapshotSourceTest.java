package dev.quoin.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.protocol.rpc.SnapshotResponse;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code snapshot save} with two endpoints. The first has applied 10 entries, and belongs to cluster 1. */
class SnapshotSourceTest {
    @TempDir
    private Path directory;

    /** Revision 0 stands for a member whose own state is older than its response to a linearizable read. */
    @ParameterizedTest
    @CsvSource({
        "1, 1, 1, 11, 2, Snapshot saved",
        "1, 1, 1, 9, 1, Snapshot saved",
        "1, 0, 1, 11, 1, Snapshot saved",
        "0, 0, 1, 11, 0, is at revision 0 of 1; to accept that",
        "1, 1, 2, 11, 0, different clusters"
    })
    void usesTheNewestMemberThatHasAllWrites(
            int firstRevision, int secondRevision, int secondCluster, int secondApplied, int source, String text)
            throws IOException {
        try (RecordingMember first = member(1, firstRevision, 1, 10, "");
                RecordingMember second = member(2, secondRevision, secondCluster, secondApplied, "")) {
            assertSource(first, second, source, text);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "memberID:2 alarm:CORRUPT, '', 1, has a CORRUPT alarm",
        "memberID:22 alarm:CORRUPT, '', 2, Snapshot saved",
        "alarm:CORRUPT, '', 0, has a CORRUPT alarm",
        "'', the member is stalled, 1, Snapshot saved",
        "'', memberID:2 alarm:NOSPACE, 2, Snapshot saved"
    })
    void avoidsCorruptAndUnhealthyMembers(String firstError, String secondError, int source, String text)
            throws IOException {
        try (RecordingMember first = member(1, 1, 1, 10, firstError);
                RecordingMember second = member(2, 1, 1, 11, secondError)) {
            assertSource(first, second, source, text);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "memberID:1 alarm:NOSPACE, '', true, Snapshot saved",
        "memberID:2 alarm:CORRUPT, '', true, Snapshot saved",
        "memberID:1 alarm:CORRUPT, '', false, add --allow-incomplete",
        "memberID:1 alarm:CORRUPT, --allow-incomplete, true, Snapshot saved"
    })
    void checksASingleEndpointToo(String error, String flag, boolean passes, String text) throws IOException {
        try (RecordingMember only = member(1, 1, 1, 10, error)) {
            String line = "snapshot save " + directory.resolve("snapshot.db") + " --endpoints=" + only.endpoint();
            CommandAssertions.assertResult(line + " " + flag, passes, text);
        }
    }

    private void assertSource(RecordingMember first, RecordingMember second, int source, String text) {
        Path file = directory.resolve("snapshot.db");
        String endpoints = first.endpoint() + "," + second.endpoint();

        CommandAssertions.assertResult(
                "snapshot save " + file + " --endpoints=" + endpoints + (source > 0 ? "" : " --command-timeout=3s"),
                source > 0,
                text);

        if (source > 0) {
            assertThat(file).hasSize(snapshotSize(source));
        } else {
            assertThat(file).doesNotExist();
        }
    }

    private static int snapshotSize(int member) {
        return 512 * member + 32;
    }

    private static RecordingMember member(int number, int revision, int cluster, int applied, String error)
            throws IOException {
        RecordingMember member = new RecordingMember();
        member.answer(
                EtcdMethods.MAINTENANCE_STATUS,
                StatusResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder()
                                .setClusterId(cluster)
                                .setRevision(revision)
                                .setMemberId(number))
                        .addAllErrors(error.isEmpty() ? List.of() : List.of(error))
                        .setLeader(1)
                        .setRaftAppliedIndex(applied)
                        .build());
        member.answer(
                EtcdMethods.KV_RANGE,
                RangeResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setRevision(1))
                        .build());
        member.answer(
                EtcdMethods.MAINTENANCE_SNAPSHOT,
                SnapshotResponse.newBuilder()
                        .setBlob(ByteString.copyFrom(new byte[snapshotSize(number)]))
                        .build());
        return member;
    }
}
