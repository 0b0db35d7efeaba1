package dev.quoin.core.peer;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerTransport;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Fetches one kind of status from other members. It tries all URLs of a member at once, so that a URL that hangs does
 * not delay the response from another. Thread-safe; never blocks. Callbacks run on any thread.
 *
 * @param <T> the type of the status
 */
public final class PeerPoller<T> {
    private final PeerTransport peers;
    private final String method;
    private final Function<byte[], Optional<T>> decoder;
    private final Function<ClusterException, Optional<T>> fallback;

    /**
     * Creates a poller for an RPC whose request is empty.
     *
     * @param fallback returns the status that a failure implies, such as the default of a member that lacks the RPC. It
     *     applies only if no URL returns a valid response
     */
    public PeerPoller(
            PeerTransport peers,
            String method,
            Function<byte[], Optional<T>> decoder,
            Function<ClusterException, Optional<T>> fallback) {
        this.peers = peers;
        this.method = method;
        this.decoder = decoder;
        this.fallback = fallback;
    }

    /** Asks one member, and calls {@code done} exactly once. */
    public void ask(List<URI> urls, Consumer<Optional<T>> done) {
        if (urls.isEmpty()) {
            done.accept(Optional.empty());
            return;
        }
        Request request = new Request(urls.size(), done);
        urls.forEach(url -> peers.call(url, method, new byte[0], request));
    }

    /** Asks several members, and calls {@code done} once with the statuses by member ID. Silent members are omitted. */
    public void askAll(Map<Long, List<URI>> members, Consumer<Map<Long, T>> done) {
        if (members.isEmpty()) {
            done.accept(Map.of());
            return;
        }
        Map<Long, T> statuses = new ConcurrentHashMap<>();
        AtomicInteger open = new AtomicInteger(members.size());
        members.forEach((id, urls) -> ask(urls, status -> {
            status.ifPresent(value -> statuses.put(id, value));
            if (open.decrementAndGet() == 0) {
                done.accept(statuses);
            }
        }));
    }

    private final class Request implements Completion<byte[]> {
        /** The number of URLs that may still respond; 0 or less after the result has been delivered. */
        private final AtomicInteger open;

        private final Consumer<Optional<T>> result;
        private volatile Optional<T> implied = Optional.empty();

        Request(int urls, Consumer<Optional<T>> result) {
            this.open = new AtomicInteger(urls);
            this.result = result;
        }

        @Override
        public void done(byte[] response) {
            Optional<T> status = decoder.apply(response);
            if (status.isEmpty()) {
                missed();
            } else if (open.getAndSet(0) > 0) {
                result.accept(status);
            }
        }

        @Override
        public void failed(ClusterException cause) {
            fallback.apply(cause).ifPresent(status -> implied = Optional.of(status));
            missed();
        }

        private void missed() {
            if (open.decrementAndGet() == 0) {
                result.accept(implied);
            }
        }
    }
}
