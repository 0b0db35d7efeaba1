package dev.quoin.ctl.discovery;

import com.google.protobuf.ByteString;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.WatchEvent;
import dev.quoin.ctl.client.Watches;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Accesses the keys of one discovery token: {@code /_etcd/registry/TOKEN/_config/size}, and one key per member under
 * {@code members/}.
 */
final class Registry {
    private static final System.Logger LOG = System.getLogger(Registry.class.getName());
    private static final String PREFIX = "/_etcd/registry/";

    private final Client client;
    private final String token;
    private final Duration timeout;

    Registry(Client client, String token, Duration timeout) {
        this.client = client;
        this.token = token;
        this.timeout = timeout;
    }

    String member(String id) {
        return members() + "/" + id;
    }

    private String members() {
        return PREFIX + token + "/members";
    }

    /** Returns the expected cluster size. */
    int size() throws RpcException, DiscoveryException {
        String key = PREFIX + token + "/_config/size";
        RangeResponse response = client.call(
                EtcdMethods.KV_RANGE,
                RangeRequest.newBuilder().setKey(Bytes.of(key)).build(),
                RangeResponse.class,
                Deadline.in(timeout));
        if (response.getKvsCount() == 0) {
            throw new DiscoveryException("discovery: size key not found: " + key);
        }
        String value = Bytes.raw(response.getKvs(0).getValue());
        if (!value.matches("\\+?0*[1-9]\\d{0,8}")) {
            throw new DiscoveryException("discovery: size key is bad: " + key + " is \"" + value + "\"");
        }
        return Integer.parseInt(value);
    }

    /** Passes each registered member to the listener, and returns the revision of the read. */
    long list(Consumer<KeyValue> listener) throws RpcException {
        ByteString first = Bytes.of(members());
        RangeResponse response = client.call(
                EtcdMethods.KV_RANGE,
                RangeRequest.newBuilder().setKey(first).setRangeEnd(end()).build(),
                RangeResponse.class,
                Deadline.in(timeout));
        response.getKvsList().forEach(listener);
        return response.getHeader().getRevision();
    }

    /** Returns the range end for the member keys: their prefix with its last byte incremented. */
    private ByteString end() {
        String prefix = members();
        return Bytes.of(prefix.substring(0, prefix.length() - 1) + (char) (prefix.charAt(prefix.length() - 1) + 1));
    }

    void register(String key, String text) throws RpcException {
        PutRequest request = PutRequest.newBuilder()
                .setKey(Bytes.of(key))
                .setValue(Bytes.of(text))
                .build();
        client.call(EtcdMethods.KV_PUT, request, PutResponse.class, Deadline.in(timeout));
    }

    /**
     * Watches for registrations, starting at the given revision, and adds each member to {@code found}. Returns when
     * the cluster is complete or the watch ends.
     */
    void await(long revision, RegisteredMembers found) throws RpcException {
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .setKey(Bytes.of(members()))
                .setRangeEnd(end())
                .setStartRevision(revision)
                .build();
        try (Watches watches = new Watches(client)) {
            watches.add(request, event -> onEvent(event, found, watches));
            watches.run();
        }
    }

    private static void onEvent(WatchEvent event, RegisteredMembers found, Watches watches) {
        event.response().getEventsList().stream()
                .filter(each -> each.getType() == Event.EventType.PUT)
                .forEach(each -> found.add(each.getKv()));
        if (event.isLast()) {
            LOG.log(Level.WARNING, "the watch for peers has ended: {0}", event.failure());
        }
        if (found.isComplete()) {
            watches.close();
        }
    }
}
