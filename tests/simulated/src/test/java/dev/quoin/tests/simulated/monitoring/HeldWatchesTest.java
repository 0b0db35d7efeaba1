package dev.quoin.tests.simulated.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.watchers.HeldWatch;
import dev.quoin.protocol.watchers.WatcherListRequest;
import dev.quoin.protocol.watchers.WatcherListResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import org.junit.jupiter.api.Test;

/** Tests the listing of a member's open watches. */
class HeldWatchesTest {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    @Test
    void listsTheRangesOfOpenWatches() throws InvalidProtocolBufferException {
        try (NodeFixture fixture = new NodeFixture()) {
            assertThat(list(fixture).getTotal()).isZero();
            watch(fixture, ByteString.copyFromUtf8("one"), ByteString.EMPTY);
            watch(fixture, ByteString.copyFromUtf8("a"), ByteString.copyFromUtf8("b"));
            RecordedCall last = watch(fixture, ALL, ALL);
            assertThat(list(fixture).getTotal()).isEqualTo(3);
            assertThat(list(fixture).getWatchesList())
                    .extracting(HeldWatch::getKey, HeldWatch::getRangeEnd, HeldWatch::getNextRevision)
                    .containsExactly(
                            tuple(ByteString.copyFromUtf8("one"), ByteString.EMPTY, 2L),
                            tuple(ByteString.copyFromUtf8("a"), ByteString.copyFromUtf8("b"), 2L),
                            tuple(ALL, ALL, 2L));
            fixture.onLoop(() -> last.listener().onCancel());
            fixture.run("the watch is gone", () -> total(fixture) == 2);
        }
    }

    @Test
    void endsListEarlyIfKeysAreLarge() throws InvalidProtocolBufferException {
        try (NodeFixture fixture = new NodeFixture()) {
            for (int i = 0; i < 5; i++) {
                watch(fixture, ByteString.copyFrom(new byte[600 << 10]), ByteString.EMPTY);
            }
            WatcherListResponse list = list(fixture);
            assertThat(list.getTotal()).isEqualTo(5);
            assertThat(list.getWatchesCount()).isEqualTo(2);
        }
    }

    private static RecordedCall watch(NodeFixture fixture, ByteString key, ByteString end) {
        WatchCreateRequest create =
                WatchCreateRequest.newBuilder().setKey(key).setRangeEnd(end).build();
        RecordedCall watch = fixture.stream(
                EtcdMethods.WATCH,
                WatchRequest.newBuilder().setCreateRequest(create).build());
        fixture.run("the watch is there", () -> !watch.messages().isEmpty());
        return watch;
    }

    private static WatcherListResponse list(NodeFixture fixture) throws InvalidProtocolBufferException {
        return WatcherListResponse.parseFrom(
                fixture.callSuccessfully(EtcdMethods.WATCHERS_LIST, WatcherListRequest.getDefaultInstance()));
    }

    private static double total(NodeFixture fixture) {
        return fixture.host.meters().value("etcd_debugging_mvcc_watcher_total");
    }
}
