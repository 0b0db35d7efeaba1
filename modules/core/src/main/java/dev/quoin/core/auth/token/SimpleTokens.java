package dev.quoin.core.auth.token;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Random tokens that are kept in memory. Every member knows each token, because logins go through the log. A token
 * expires on a member if that member sees no use of the token for the duration of the TTL. A token also becomes invalid
 * if its user is deleted or gets a new password, or if the process exits.
 */
final class SimpleTokens implements Tokens {
    private static final int MAX_TOKENS = 200_000;
    /** The interval between sweeps. An expired token is rejected immediately; the sweep only frees its memory. */
    private static final long SWEEP_NANOS = 10_000_000_000L;

    private final Clock clock;
    private final RandomGenerator random;
    private final long ttlNanos;
    private final Map<String, Held> tokens = new ConcurrentHashMap<>();
    /** The number of tokens of each user who has any. */
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    private final Agent sweeper;
    private volatile boolean on;

    /**
     * Starts the sweep of expired tokens.
     *
     * @param random a thread-safe, cryptographically secure generator
     * @param ttlNanos the idle time after which a token expires
     */
    SimpleTokens(Host host, RandomGenerator random, long ttlNanos, boolean enabled) {
        this.clock = host.clock();
        this.random = random;
        this.ttlNanos = ttlNanos;
        this.on = enabled;
        this.sweeper = host.startAgent("auth-tokens", 16, () -> {});
        sweeper.schedule(SWEEP_NANOS, this::sweep);
    }

    /** Generates the random part of a token. Fails if there are too many live tokens. */
    @Override
    public String generateRandomPart() {
        if (tokens.size() >= MAX_TOKENS) {
            throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
        return RandomParts.next(random);
    }

    /** A user is crowded with 1/3 as many tokens as remain free, and every user if 75% of all tokens are in use. */
    @Override
    public boolean isCrowded(String user) {
        int free = MAX_TOKENS - tokens.size();
        return free <= Math.max(MAX_TOKENS / 4, 3 * counts.getOrDefault(user, 0));
    }

    @Override
    public String assign(String user, String randomPart, long index) {
        String token = randomPart + "." + Long.toUnsignedString(index);
        // etcd and earlier releases log no random part unless they use simple tokens. Anyone could guess that token.
        if (on && !randomPart.isEmpty()) {
            count(user, 1);
            Held replaced = tokens.put(token, new Held(user, clock.nanoTime() + ttlNanos));
            if (replaced != null) {
                count(replaced.user, -1);
            }
        }
        return token;
    }

    @Override
    public String sign(String user, long revision, String passwordId) {
        throw new IllegalStateException("simple tokens are not signed");
    }

    /** Looks up a token and renews its TTL. */
    @Override
    public @Nullable Caller validate(String token, long revision) {
        Held held = tokens.get(token);
        if (held == null) {
            return null;
        }
        long now = clock.nanoTime();
        if (now - held.end > 0) {
            return null;
        }
        held.end = now + ttlNanos;
        return held.caller(revision);
    }

    @Override
    public boolean isOwn(String token) {
        return tokens.containsKey(token);
    }

    @Override
    public long requiredIndex(String token) {
        int dot = token.indexOf('.');
        if (dot < 0 || tokens.containsKey(token)) {
            return 0;
        }
        try {
            return Long.parseUnsignedLong(token, dot + 1, token.length(), 10);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    @Override
    public void enabled() {
        on = true;
    }

    @Override
    public void disabled() {
        on = false;
        removeIf(_ -> true);
    }

    @Override
    public void invalidate(String user) {
        removeIf(held -> held.user.equals(user));
    }

    private void removeIf(Predicate<Held> isInvalid) {
        tokens.forEach((token, held) -> {
            if (isInvalid.test(held) && tokens.remove(token, held)) {
                count(held.user, -1);
            }
        });
    }

    private void count(String user, int change) {
        counts.merge(user, change, (old, more) -> old + more == 0 ? null : old + more);
    }

    private void sweep() {
        long now = clock.nanoTime();
        removeIf(held -> now - held.end > 0);
        sweeper.schedule(SWEEP_NANOS, this::sweep);
    }

    @Override
    public void close() {
        sweeper.close();
    }

    /**
     * The user and expiry time of a token. Also caches the {@code Caller} object, so that most requests do not allocate
     * one.
     */
    private static final class Held {
        private final String user;
        private volatile long end;
        private volatile Caller last;

        Held(String user, long end) {
            this.user = user;
            this.end = end;
            this.last = Caller.of(user, 0);
        }

        Caller caller(long revision) {
            Caller known = last;
            if (known.authRevision() != revision) {
                known = Caller.of(user, revision);
                last = known;
            }
            return known;
        }
    }
}
