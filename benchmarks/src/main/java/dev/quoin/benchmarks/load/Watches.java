package dev.quoin.benchmarks.load;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;

/** Creates the watch requests of a run. */
final class Watches {
    private Watches() {}

    /** Returns watches that all cover the first key. */
    static List<WatchRequest> ofOneKey(int watchers) {
        return Collections.nCopies(watchers, of(KeySpace.keyString(0), ByteString.EMPTY));
    }

    /** Returns watches that all cover every benchmark key. */
    static List<WatchRequest> ofAllKeys(int watchers) {
        return Collections.nCopies(watchers, of(KeySpace.keyString(0), KeySpace.keyString(KeySpace.MARK)));
    }

    /** Returns watches that each cover a different key. */
    static List<WatchRequest> ofOwnKeys(int watchers) {
        return LongStream.range(0, watchers)
                .mapToObj(number -> of(KeySpace.keyString(number), ByteString.EMPTY))
                .toList();
    }

    private static WatchRequest of(ByteString key, ByteString end) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key).setRangeEnd(end))
                .build();
    }
}
