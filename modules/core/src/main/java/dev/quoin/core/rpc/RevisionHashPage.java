package dev.quoin.core.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.core.read.Readers;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.HashCache;
import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * etcd's {@code /members/hashkv} endpoint on the peer port. An etcd leader calls it to compare this member's hash with
 * its own, and so does a starting etcd member. An {@linkplain KeyHash.Result#isAmbiguous ambiguous} hash is withheld,
 * because etcd raises an alarm or exits on any difference.
 */
public final class RevisionHashPage implements PageHandler {
    private static final String CLUSTER = "X-Etcd-Cluster-ID";
    private static final int MAX_BODY = 4096;

    private final Store store;
    private final Readers readers;
    private final HashCache hashes;
    private final String cluster;
    private final Clock clock;
    private final long timeoutNanos;

    /**
     * Creates the endpoint.
     *
     * @param readers the threads that compute the hash, which requires a scan of the whole store
     * @param timeout the time after which etcd abandons a request and retries. Hashing also stops after this time, so
     *     that abandoned requests do not pile up
     */
    public RevisionHashPage(
            Store store, Readers readers, HashCache hashes, long clusterId, Clock clock, Duration timeout) {
        this.store = store;
        this.readers = readers;
        this.hashes = hashes;
        this.cluster = Long.toHexString(clusterId);
        this.clock = clock;
        this.timeoutNanos = timeout.toNanos();
    }

    @Override
    public int maxBodyBytes() {
        return MAX_BODY;
    }

    @Override
    public void serve(PageRequest request, Consumer<Page> reply) {
        String peerClusterId = request.headers().apply("x-etcd-cluster-id");
        if (!request.method().equals("GET")) {
            reply.accept(Page.onlyAllowed("GET"));
        } else if (peerClusterId != null && !peerClusterId.equals(cluster)) {
            reply.accept(Page.error(412, "cluster ID mismatch"));
        } else {
            reply(request, reply);
        }
    }

    private void reply(PageRequest request, Consumer<Page> reply) {
        long revision;
        try {
            JsonObject requested =
                    JsonParser.parseString(new String(request.body(), UTF_8)).getAsJsonObject();
            JsonElement reported = requested.get("revision");
            revision = reported == null ? 0 : reported.getAsLong();
        } catch (JsonParseException | IllegalStateException | UnsupportedOperationException | NumberFormatException e) {
            reply.accept(Page.error(400, "error unmarshalling request"));
            return;
        }
        long arrived = clock.nanoTime();
        if (!readers.offer(() -> reply.accept(page(revision, arrived)))) {
            reply.accept(Page.error(500, "etcdserver: too many requests"));
        }
    }

    private Page page(long revision, long arrived) {
        BooleanSupplier stop = () -> readers.isClosing() || clock.nanoTime() - arrived > timeoutNanos;
        try (StoreView view = store.openView()) {
            KeyHash.Result hash = hashes.of(view, revision, stop);
            if (hash.isAmbiguous()) {
                return error(EtcdError.COMPACTED);
            }
            JsonObject header = new JsonObject();
            header.addProperty("revision", view.revision());
            JsonObject json = new JsonObject();
            json.add("header", header);
            json.addProperty("hash", Integer.toUnsignedLong(hash.hash()));
            json.addProperty("compact_revision", hash.compacted());
            json.addProperty("hash_revision", hash.revision());
            return Page.of(200, "application/json", Map.of(CLUSTER, cluster), json.toString());
        } catch (KeyHash.Interrupted e) {
            return Page.error(500, (readers.isClosing() ? EtcdError.STOPPED : EtcdError.TIMEOUT).text());
        } catch (RequestException e) {
            return error(e.error());
        } catch (RuntimeException e) {
            return Page.error(500, String.valueOf(e.getMessage()));
        }
    }

    /** etcd recognizes the error by its text, and skips this member. */
    private static Page error(EtcdError error) {
        return Page.error(400, error.text().replace("etcdserver: ", ""));
    }
}
