package dev.quoin.benchmarks.load;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Simulates a kube-apiserver that serves reads from its watch cache. Most requests are guarded updates. The load also
 * includes a get after an update conflict, occasional paged or full lists, leases for Kubernetes events, and one watch
 * per resource kind. This workload overrides the size settings from the command line.
 */
final class Kubernetes {
    private static final int CONNECTIONS = 4;
    /** With the weights below, about 8 clients are writing at any time. */
    private static final int CLIENTS = 12;

    private static final int OBJECT_BYTES = 10 << 10;
    private static final long OBJECTS = 5_000;
    /** The number of consecutive keys per resource kind. */
    private static final int KIND = 1_000;
    /** The default page size of client-go. */
    private static final int PAGE = 500;

    /** The interval between progress requests while readers wait for a revision. */
    static final long PROGRESS_MILLIS = 100;

    private Kubernetes() {}

    static LoadShape shape(LoadShape wanted, boolean compressible) {
        return new LoadShape(
                Math.min(wanted.connections(), CONNECTIONS),
                Math.min(wanted.clients(), CLIENTS),
                wanted.watchers(),
                OBJECT_BYTES,
                OBJECTS,
                PAGE,
                wanted.writePercent(),
                wanted.seed(),
                wanted.rate(),
                compressible);
    }

    /** Returns the operations, with weights per 1,000 requests. */
    static List<Operation> operations(Requests requests) {
        Operation page = requests.page(KIND, PAGE, 2);
        return List.of(
                requests.update(640),
                requests.get(false, 350),
                page,
                requests.list(EtcdMethods.KV_RANGE_STREAM, 2).fallback(page),
                requests.grant(6));
    }

    /** Returns one watch per resource kind, with previous values enabled. */
    static List<WatchRequest> watches() {
        return LongStream.range(0, OBJECTS / KIND)
                .mapToObj(kind -> WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(KeySpace.keyString(kind * KIND))
                                .setRangeEnd(KeySpace.keyString((kind + 1) * KIND))
                                .setPrevKv(true)
                                .setProgressNotify(true))
                        .build())
                .toList();
    }
}
