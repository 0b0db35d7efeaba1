package dev.quoin.benchmarks.cluster;

import com.google.protobuf.ByteString;
import dev.quoin.benchmarks.http2.GrpcStatus;
import dev.quoin.benchmarks.load.Frames;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** The watches of one API server: one per kind, with previous values. Confined to the event loop. */
final class WatchStream extends ScannedCall {
    private static final int CANCELED = 0x4;
    private static final int EVENT = 0xB;
    private static final int EVENT_KV = 0xB2;
    private static final int EVENT_MOD_REVISION = 0xB23;

    private final LongConsumer events;
    private final Consumer<String> failures;

    /** Creates the call. {@code events} receives the revision of each event. */
    WatchStream(long startRevision, LongConsumer events, Consumer<String> failures) {
        this.events = events;
        this.failures = failures;
        setRequest(
                EtcdMethods.WATCH,
                Frames.of(Stream.of("pods", "minions", "leases", "events")
                        .map(kind -> creation(kind, startRevision))
                        .toList()));
    }

    private static WatchRequest creation(String kind, long startRevision) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("/registry/" + kind + "/"))
                        .setRangeEnd(ByteString.copyFromUtf8("/registry/" + kind + "0"))
                        .setStartRevision(startRevision)
                        .setPrevKv(true)
                        .setProgressNotify(true))
                .build();
    }

    @Override
    protected boolean isOpenEnded() {
        return true;
    }

    @Override
    boolean enter(int path) {
        return path == EVENT || path == EVENT_KV;
    }

    @Override
    void number(int path, long value) {
        if (path == EVENT_MOD_REVISION) {
            events.accept(value);
        } else if (path == CANCELED && value != 0) {
            failures.accept("the server canceled a watch");
        }
    }

    @Override
    protected void onComplete(GrpcStatus status) {
        failures.accept("a watch stream ended with status " + status.code() + ": " + status.message());
    }
}
