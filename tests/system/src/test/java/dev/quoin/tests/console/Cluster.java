package dev.quoin.tests.console;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.cluster.PeerGate;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.Metadata;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** A cluster of three members, m0, m1 and m2, with the console enabled. */
final class Cluster implements AutoCloseable {
    private static final int COUNT = 3;
    private static final Duration START = Duration.ofMinutes(2);

    private final ProcessCluster members;
    private final List<PeerGate> gates = new ArrayList<>();
    private final String scheme;
    private Function<Ports, ApiClient> clients = ports -> new ApiClient(ports, START);
    private Metadata headers = new Metadata();
    /** The connection to the first member. It is reused, because members throttle TLS handshakes. */
    private ApiClient first;

    private Cluster(Path directory, String scheme, Consumer<NodeSpec> settings) {
        this.scheme = scheme;
        members = new ProcessCluster(ServerProgram.underTest(), scheme, "http")
                .addMembers(COUNT, directory, "m")
                .flag("--bcrypt-cost", "4")
                .flag("--console", "true");
        for (NodeSpec spec : members.specs()) {
            gates.add(new PeerGate(spec.ports().peer()));
            spec.flag("--initial-advertise-peer-urls", gates.getLast().url());
        }
        members.flag("--initial-cluster", ProcessCluster.initialCluster(members.specs().stream()));
        members.specs().forEach(settings);
        members.launch().awaitReady(START);
    }

    static Cluster start(Path directory) {
        return new Cluster(directory, "http", spec -> {});
    }

    /**
     * Starts a cluster with client TLS.
     *
     * @param settings sets the certificate flags
     */
    static Cluster secure(Path directory, Consumer<NodeSpec> settings) {
        return new Cluster(directory, "https", settings);
    }

    /** Sets the factory for API clients. */
    void reachBy(Function<Ports, ApiClient> newClients) {
        clients = newClients;
        disconnect();
    }

    /** Sets the headers that API clients send with each call. */
    void useHeaders(Metadata newHeaders) {
        headers = newHeaders;
        disconnect();
    }

    ApiClient client(int member) {
        return clients.apply(node(member).ports()).with(headers);
    }

    /** Returns a member's client URL. */
    String url(int member) {
        return scheme + "://" + node(member).ports().clientEndpoint();
    }

    Node node(int member) {
        return members.node(member);
    }

    /** Restarts killed members. */
    void restart(int... killed) {
        members.restart(START, killed);
    }

    /** Cuts a member's peer links in both directions. Its client port stays reachable. */
    void isolate(int member) {
        List<Node> others =
                members.nodes().stream().filter(node -> node != node(member)).toList();
        for (int i = 0; i < COUNT; i++) {
            if (i == member) {
                gates.get(i).refuse(port -> true);
            } else {
                gates.get(i).admitOnlyNodes(others);
            }
        }
    }

    /** Restores all peer links. */
    void heal() {
        gates.forEach(gate -> gate.refuse(port -> false));
    }

    /** Discards the whole history, and returns the revision of the compaction. */
    long compact() {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/unwatched"))
                .build();
        long revision =
                ((PutResponse) call(EtcdMethods.KV_PUT, put)).getHeader().getRevision();
        call(
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder().setRevision(revision).build());
        return revision;
    }

    /** Waits until a member has applied all committed entries, by a linearizable read. */
    void awaitCurrent(int member) {
        try (ApiClient client = client(member)) {
            client.call(
                    EtcdMethods.KV_RANGE,
                    RangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("any"))
                            .build(),
                    RangeResponse.class);
        }
    }

    /** Makes one call to the first member. */
    Message call(EtcdMethods method, Message request) {
        if (first == null) {
            first = client(0);
        }
        return first.call(method, request, method.response().getClass());
    }

    private void disconnect() {
        if (first != null) {
            first.close();
            first = null;
        }
    }

    /** Puts the same value under many keys, in one transaction per 100 keys. */
    void putAll(List<String> keys, String value) {
        keys.stream().gather(Gatherers.windowFixed(100)).forEach(batch -> {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            batch.forEach(key -> txn.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(ByteString.copyFromUtf8(value)));
            call(EtcdMethods.KV_TXN, txn.build());
        });
    }

    void put(String key, ByteString value) {
        put(ByteString.copyFromUtf8(key), value);
    }

    void put(String key, String value) {
        put(key, ByteString.copyFromUtf8(value));
    }

    void put(ByteString key, ByteString value) {
        call(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder().setKey(key).setValue(value).build());
    }

    @Override
    public void close() {
        disconnect();
        members.close();
        gates.forEach(PeerGate::close);
    }
}
