package dev.quoin.auth.oidc.keys;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.nimbusds.jose.jwk.JWKSet;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The issuer's current public keys. A dedicated thread refreshes them periodically, and sooner if a token names an
 * unknown key. If a refresh fails, the old keys stay in use. Until the first fetch succeeds there are no keys, so every
 * token is refused. Any thread may call {@link #current} and {@link #refresh}.
 */
public final class PublicKeys implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PublicKeys.class);

    /**
     * The minimum interval between two refreshes that are triggered by tokens with unknown keys. Without this limit,
     * forged tokens could make the member flood the issuer with requests.
     */
    private static final long MIN_REFRESH_NANOS = Duration.ofSeconds(1).toNanos();

    /** The interval between attempts while there are no keys. */
    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final Host host;
    private final KeyFetcher fetcher;
    private final long intervalNanos;
    private final Agent agent;

    private volatile Version current;
    private volatile boolean closed;
    private @Nullable String fault;

    @GuardedBy("this")
    private long nextRefresh;

    @GuardedBy("this")
    private @Nullable CompletableFuture<Version> requested;

    /**
     * A version of the key set.
     *
     * @param number increases whenever the keys change
     */
    public record Version(JWKSet keys, long number) {}

    /**
     * Fetches the keys and starts the refresh thread. This succeeds even if the issuer is down. For example, the issuer
     * may run on the Kubernetes cluster that stores its data in this member.
     *
     * @throws KeysException if the keys are in a file that cannot be read
     */
    public PublicKeys(Host host, KeyFetcher fetcher, Duration interval) throws KeysException {
        this.host = host;
        this.fetcher = fetcher;
        intervalNanos = interval.toNanos();
        if (fetcher.isRemote()) {
            current = new Version(new JWKSet(), 0);
            read();
        } else {
            current = new Version(fetcher.fetch(), 1);
            requireKeys();
        }
        nextRefresh = host.clock().nanoTime();
        agent = host.startAgent("oidc-keys", 1, () -> {});
        scheduleRefresh();
    }

    /** Returns the current keys. */
    public Version current() {
        return current;
    }

    /**
     * Requests a rate-limited refresh, and returns the keys after it, even if it has failed. The fetch starts after
     * this call, because an earlier one could miss a key that the issuer has just added.
     *
     * @param maxWait the time after which all callers that share this refresh get the old keys. Callers that join it
     *     later get them at once, so a frozen issuer cannot keep the check threads busy.
     */
    public synchronized CompletionStage<Version> refresh(Duration maxWait) {
        if (requested == null) {
            CompletableFuture<Version> result = new CompletableFuture<>();
            // The agent's timers do not fire while it is blocked in a fetch.
            requested = result.completeOnTimeout(current, maxWait.toNanos(), TimeUnit.NANOSECONDS);
            long delay = nextRefresh - host.clock().nanoTime();
            Runnable fetch = () -> refreshNow(result);
            if (delay > 0 || !agent.offer(fetch)) {
                agent.schedule(delay, fetch);
            }
        }
        return requested;
    }

    private void refreshNow(CompletableFuture<Version> result) {
        synchronized (this) {
            requested = null;
            nextRefresh = host.clock().nanoTime() + MIN_REFRESH_NANOS;
        }
        read();
        result.complete(current);
    }

    private void requireKeys() throws KeysException {
        if (current.keys().isEmpty()) {
            throw new KeysException(fetcher.location(), "holds no public key");
        }
    }

    private void scheduleRefresh() {
        agent.schedule(current.keys().isEmpty() ? RETRY_NANOS : intervalNanos, this::again);
    }

    private void again() {

        read();
        scheduleRefresh();
    }

    private void read() {
        try {
            JWKSet found = fetcher.fetch();
            if (!found.equals(current.keys())) {
                current = new Version(found, current.number() + 1);
                LOG.atInfo()
                        .addKeyValue("keys", found.size())
                        .addKeyValue("from", fetcher.location())
                        .log("loaded new keys of the OpenID issuer");
            }
            requireKeys();
            fault = null;
        } catch (KeysException e) {
            if (!closed && !e.getMessage().equals(fault)) {
                fault = e.getMessage();
                LOG.atError()
                        .addKeyValue("error", fault)
                        .log(
                                current.keys().isEmpty()
                                        ? "cannot read the keys of the OpenID issuer; refusing its tokens and retrying"
                                        : "cannot read the keys of the OpenID issuer; the previous keys stay in use");
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        fetcher.abort();
        agent.close();
    }
}
