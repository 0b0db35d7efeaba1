package dev.quoin.benchmarks.load;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchRequest;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The available workloads. Keys are chosen at random. */
public enum Workload {
    /** Puts of new and of existing keys, into a store that may be empty. */
    PUT("put", false, "put of random keys, at first into an empty store"),
    /** Puts of existing keys only. */
    UPDATE("update", true, "put over existing keys"),
    /** Serializable gets. */
    GET("get", true, "serializable get"),
    /** Linearizable gets. */
    LINEARIZABLE_GET("linearizable-get", true, "linearizable get"),
    /** Range requests that return many keys in one response. */
    LIST("list", true, "linearizable range over --list-keys keys, one answer"),
    /** Range requests that return many keys in a stream of responses. */
    LIST_STREAM("list-stream", true, "the same as a RangeStream (etcd 3.7)"),
    /** Compare and put. */
    TXN("txn", true, "transaction: put if the key exists, else get"),
    /** Gets and puts. */
    MIXED("mixed", true, "linearizable gets and --write-percent of puts"),
    /** Puts of existing keys during a compaction. */
    COMPACTION("compaction", true, "put over existing keys, before and during a compaction of --superseded revisions"),
    /** Many watchers on one key. */
    WATCH("watch", false, "events of one key to --watchers; a request is an event"),
    /** Many watchers on all keys. */
    WATCH_PREFIX("watch-prefix", false, "events of a prefix to --watchers; a request is an event"),
    /** Many watchers, each on its own key. */
    WATCH_OWN("watch-own", false, "events of --watchers keys, each to its own watcher; a request is an event"),
    /** Lease grants. */
    LEASE_GRANT("lease-grant", false, "grant of a lease"),
    /** Lease keep-alives. */
    LEASE_KEEP_ALIVE("lease-keep-alive", false, "keep-alive of a lease, on a stream for each client"),
    /** Health checks, which measure the cost of a call that does no work. */
    EMPTY("empty", false, "health check, which tells what a call costs that does nothing"),
    /** Puts of existing keys while a snapshot is taken. */
    SNAPSHOT("snapshot", true, "put over existing keys, before and during a snapshot"),
    /** Gets of one key, while others write. */
    READS_UNDER_WRITES(
            "reads-under-writes",
            true,
            "linearizable gets of one key by 8 clients, while 64 others put 10 KiB as fast as they can; only gets are "
                    + "measured"),
    /** The simulated request mix of a kube-apiserver. */
    KUBERNETES(
            "kubernetes",
            true,
            "simulated kube-apiserver requests on 4 connections: guarded updates of compressible 10 KiB values, gets, "
                    + "pages, streams and leases, and watches with previous values"),
    /** Like {@link #KUBERNETES}, for an API server that encrypts its objects. */
    KUBERNETES_INCOMPRESSIBLE("kubernetes-incompressible", true, "the requests of kubernetes with random values"),
    /** Puts under a separate prefix, which a quota can limit while another run measures the usual keys. */
    FLOOD("flood", false, "put of random keys under /flood/"),
    /** The requests of a {@link Replay}, on a restored snapshot. */
    REPLAY("replay", false, "sampled writes and linearizable gets on the data of --snapshot");

    /**
     * The maximum number of clients for large or slow requests. With 1,000 such requests in flight, the run would only
     * measure memory.
     */
    private static final int FEW_CLIENTS = 8;

    private final String text;
    private final boolean needsData;
    private final String description;

    Workload(String text, boolean needsData, String description) {
        this.text = text;
        this.needsData = needsData;
        this.description = description;
    }

    /** The name on the command line and in reports. */
    public String text() {
        return text;
    }

    /** Returns a one-line description. */
    public String description() {
        return description;
    }

    /** Returns true if all keys must be written before the workload runs. */
    public boolean needsData() {
        return needsData;
    }

    /** Returns true if each response contains many keys. */
    public boolean isList() {
        return this == LIST || this == LIST_STREAM;
    }

    /** Returns true if the workload measures puts before and during maintenance. */
    public boolean measuresMaintenance() {
        return this == COMPACTION || this == SNAPSHOT;
    }

    /** Returns true if the workload measures watch events. */
    boolean measuresEvents() {
        return this == WATCH || this == WATCH_PREFIX || this == WATCH_OWN;
    }

    /** Returns the number of clients to use, which is capped for list workloads. */
    public int clients(int wanted) {
        return isList() ? Math.min(wanted, FEW_CLIENTS) : wanted;
    }

    /** Returns the workload's own size settings if it has any, otherwise {@code wanted}. */
    public LoadShape shape(LoadShape wanted) {
        return switch (this) {
            case KUBERNETES, KUBERNETES_INCOMPRESSIBLE -> Kubernetes.shape(wanted, this == KUBERNETES);
            case READS_UNDER_WRITES -> ReadsUnderWrites.shape(wanted);
            default -> wanted;
        };
    }

    /** Returns the number of watches that receive each put in a watch workload. */
    int listeners(LoadShape shape) {
        return this == WATCH_OWN ? 1 : shape.watchers();
    }

    /** Returns the order in which keys are chosen. */
    KeyOrder order(LoadShape shape) {
        return switch (this) {
            case WATCH -> KeyOrder.random(1);
            case WATCH_OWN -> KeyOrder.random(shape.watchers());
            default -> KeyOrder.random(shape.keys());
        };
    }

    /** Returns the watches that are open while the workload runs. */
    List<WatchRequest> watches(LoadShape shape) {
        return switch (this) {
            case WATCH -> Watches.ofOneKey(shape.watchers());
            case WATCH_PREFIX -> Watches.ofAllKeys(shape.watchers());
            case WATCH_OWN -> Watches.ofOwnKeys(shape.watchers());
            case KUBERNETES, KUBERNETES_INCOMPRESSIBLE -> Kubernetes.watches();
            default -> List.of();
        };
    }

    /** Returns the workload with the given name. */
    public static Workload of(String name) {
        return Arrays.stream(values())
                .filter(w -> w.text.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown workload " + name + "; there are "
                        + Arrays.stream(values()).map(Workload::text).collect(Collectors.joining(", "))));
    }

    /** Rejects sizes that do not suit the workload. Error messages name the offending option. */
    public void check(LoadShape shape) {
        if (isList() && shape.listKeys() > shape.keys()) {
            throw new IllegalArgumentException(
                    "--list-keys " + shape.listKeys() + " is more than --keys " + shape.keys());
        }
        if (measuresEvents() && shape.valueBytes() < WatchedWriter.STAMP_BYTES) {
            throw new IllegalArgumentException("--value-size must be at least " + WatchedWriter.STAMP_BYTES + " for "
                    + text + ", not " + shape.valueBytes());
        }
    }

    List<Operation> operations(LoadShape shape) {
        Requests requests = new Requests(shape);
        return switch (this) {
            case PUT, UPDATE, COMPACTION, SNAPSHOT, WATCH, WATCH_PREFIX, WATCH_OWN -> List.of(requests.put(1));
            case FLOOD -> List.of(requests.putUnder("/flood"));
            case GET -> List.of(requests.get(true, 1));
            case LINEARIZABLE_GET -> List.of(requests.get(false, 1));
            case LIST -> List.of(requests.list(EtcdMethods.KV_RANGE, 1));
            case LIST_STREAM -> List.of(requests.list(EtcdMethods.KV_RANGE_STREAM, 1));
            case TXN -> List.of(requests.update(1));
            case MIXED -> List.of(requests.put(shape.writePercent()), requests.get(false, 100 - shape.writePercent()));
            case LEASE_GRANT, LEASE_KEEP_ALIVE -> List.of(requests.grant(1));
            case EMPTY -> List.of(requests.health());
            case READS_UNDER_WRITES -> ReadsUnderWrites.operations(requests);
            case KUBERNETES, KUBERNETES_INCOMPRESSIBLE -> Kubernetes.operations(requests);
            case REPLAY -> List.of();
        };
    }
}
