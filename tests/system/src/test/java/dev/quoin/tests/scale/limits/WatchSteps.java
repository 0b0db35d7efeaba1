package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.protocol.watchers.WatcherListResponse;
import dev.quoin.tests.harness.ApiStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The steps for the Watch service. Each watch has its own key; half of them watch it as a range. */
record WatchSteps(MeasuredMember member, Scale scale) {
    private static final int STREAMS = 10;

    /** Creates the watches, changes every watched key, and receives the events. */
    String live() {
        List<ApiStream> streams = new ArrayList<>();
        try {
            create(streams, 0);
            for (int i = 0; i < scale.watches(); i++) {
                WatchResponse created = streams.get(i % STREAMS).next(WatchResponse.class);
                assertThat(created.getCreated() && !created.getCanceled())
                        .as(created.getCancelReason())
                        .isTrue();
            }
            assertThat(member.calls()
                            .call(EtcdMethods.WATCHERS_LIST, WatcherListResponse.class)
                            .getTotal())
                    .isGreaterThanOrEqualTo(scale.watches());
            changeKeys();
            receive(streams);
        } finally {
            streams.forEach(ApiStream::close);
        }
        return scale.watches() + " watches, one event each";
    }

    /** Changes every key first, so that all watches must catch up from the history. */
    String fromHistory() {
        long start = member.calls().status().getHeader().getRevision() + 1;
        changeKeys();
        List<ApiStream> streams = new ArrayList<>();
        try {
            create(streams, start);
            receive(streams);
        } finally {
            streams.forEach(ApiStream::close);
        }
        return scale.watches() + " watches, one event each";
    }

    private void create(List<ApiStream> streams, long startRevision) {
        for (int i = 0; i < STREAMS; i++) {
            streams.add(member.calls().open(EtcdMethods.WATCH));
        }
        for (int i = 0; i < scale.watches(); i++) {
            WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                    .setKey(Scale.key(i))
                    .setWatchId(i + 1L)
                    .setStartRevision(startRevision);
            if (i % 2 == 0) {
                create.setRangeEnd(Scale.key(i + 1));
            }
            streams.get(i % STREAMS)
                    .send(WatchRequest.newBuilder().setCreateRequest(create).build());
        }
    }

    private void changeKeys() {
        KeySteps.putAll(member.calls(), scale.watches(), Scale::put);
    }

    private void receive(List<ApiStream> streams) {
        BitSet notified = new BitSet();
        for (int i = 0; i < scale.watches(); i++) {
            WatchResponse response;
            do {
                response = streams.get(i % STREAMS).next(WatchResponse.class);
            } while (response.getCreated() && !response.getCanceled());
            int number = (int) response.getWatchId() - 1;
            assertThat(response.getEventsCount()).as(response.getCancelReason()).isOne();
            assertThat(response.getEvents(0).getKv().getKey()).isEqualTo(Scale.key(number));
            notified.set(number);
        }
        assertThat(notified.cardinality()).isEqualTo(scale.watches());
    }
}
