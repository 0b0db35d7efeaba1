package dev.quoin.tests.harness.kubernetes;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchProgressRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import java.util.ArrayList;
import java.util.List;

/** A watch with the options that the apiserver's watch cache uses. */
public final class ApiserverWatch implements AutoCloseable {

    private final ApiStream stream;

    public ApiserverWatch(ApiClient client, String prefix, long revision) {
        stream = client.open(EtcdMethods.WATCH);
        stream.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ApiserverStorage.bytes(prefix))
                        .setRangeEnd(ApiserverStorage.end(prefix))
                        .setStartRevision(revision)
                        .setPrevKv(true)
                        .setProgressNotify(true))
                .build());
        if (!stream.next(WatchResponse.class).getCreated()) {
            throw new AssertionError("the watch was not created");
        }
    }

    public List<Event> events(int count) {
        List<Event> events = new ArrayList<>();
        while (events.size() < count) {
            events.addAll(stream.next(WatchResponse.class).getEventsList());
        }
        return events;
    }

    /** Requests a progress notification and returns its revision. */
    public long progress() {
        stream.send(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
        WatchResponse response = stream.next(WatchResponse.class);
        if (response.getEventsCount() > 0) {
            throw new AssertionError("an event that was not expected: " + response);
        }
        return response.getHeader().getRevision();
    }

    /** Returns the next response, which must cancel the watch. */
    public WatchResponse end() {
        WatchResponse response = stream.next(WatchResponse.class);
        if (!response.getCanceled()) {
            throw new AssertionError("not the end of the watch: " + response);
        }
        return response;
    }

    @Override
    public void close() {
        stream.close();
    }
}
