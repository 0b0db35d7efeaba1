package dev.quoin.tests.simulated.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a client that stops reading its snapshot blocks nothing except other snapshot requests. */
class SnapshotStreamsTest {
    private static final int MAX = 4;

    @Test
    void limitsConcurrentSnapshots() throws Exception {
        try (NodeFixture fixture = new NodeFixture()) {
            List<RecordedCall> unread = new ArrayList<>();
            for (int i = 0; i < MAX; i++) {
                RecordedCall call = open(fixture);
                call.ready(false);
                unread.add(call);
            }
            fixture.host.simulation().runFor(Duration.ofSeconds(1));
            assertThat(unread).allMatch(call -> call.status() == null);
            RecordedCall next = open(fixture);
            fixture.host.simulation().runFor(Duration.ofMillis(500));
            assertThat(next.status()).as("the fifth download waits").isNull();
            unread.getFirst().ready(true);
            fixture.run("the end of the first", () -> unread.getFirst().status() == StatusCode.OK);
            fixture.run("a snapshot", () -> next.status() == StatusCode.OK);
        }
    }

    @Test
    void pausedDownloadsContinueIfNoOtherWaits() {
        try (NodeFixture fixture = new NodeFixture()) {
            List<RecordedCall> paused = new ArrayList<>();
            for (int i = 0; i < MAX; i++) {
                paused.add(open(fixture));
                paused.getLast().ready(false);
            }
            fixture.host.simulation().runFor(Duration.ofSeconds(10));

            paused.forEach(call -> call.ready(true));

            fixture.run("the end of the snapshots", () -> paused.stream().allMatch(RecordedCall::isEnded));
            assertThat(paused).allMatch(RecordedCall::isOk);
        }
    }

    @Test
    void stalledDownloadsDoNotAddUp() {
        try (NodeFixture fixture = new NodeFixture()) {
            for (int i = 0; i < 5 * MAX; i++) {
                open(fixture).ready(false);
                fixture.host.simulation().runFor(Duration.ofSeconds(5));
            }
            RecordedCall next = open(fixture);
            fixture.run("the end of the snapshot", next::isEnded);
            assertThat(next.status()).isEqualTo(StatusCode.OK);
        }
    }

    private static RecordedCall open(NodeFixture fixture) {
        return fixture.stream(EtcdMethods.MAINTENANCE_SNAPSHOT, SnapshotRequest.getDefaultInstance());
    }
}
