package dev.quoin.auth.oidc.token;

import dev.quoin.api.auth.Identity;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A cache of recently verified tokens. Clients send their token with every request, and verifying its signature costs
 * more than serving the request. The cache is direct-mapped, so its size is bounded and lookups neither lock nor
 * allocate. Thread-safe.
 */
final class RecentTokens {
    private static final int SLOTS = 1 << 12;

    private final AtomicReferenceArray<@Nullable Entry> slots = new AtomicReferenceArray<>(SLOTS);

    private record Entry(String token, Identity identity, long keys, long untilMillis) {}

    /** Returns the token's identity, or null if it is not cached, has expired or was verified with another key set. */
    @Nullable
    Identity find(String token, long keys, long now) {
        Entry entry = slots.get(slot(token));
        return entry != null && entry.keys == keys && now < entry.untilMillis && entry.token.equals(token)
                ? entry.identity
                : null;
    }

    void keep(String token, Identity identity, long keys, long untilMillis) {
        slots.set(slot(token), new Entry(token, identity, keys, untilMillis));
    }

    private static int slot(String token) {
        int hash = token.hashCode();
        return (hash ^ (hash >>> 16)) & (SLOTS - 1);
    }
}
