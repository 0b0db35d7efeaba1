package dev.quoin.core.auth.identity;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.Call;
import dev.quoin.core.caller.Caller;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the tokens that belong to an authentication provider. On a cache hit, Quoin skips checking whether it
 * issued the token itself. That check can require a signature verification. The provider is still consulted on every
 * call. The cache is direct-mapped, so its memory is bounded. Thread-safe; never blocks.
 */
final class ProviderTokens {
    private static final int SLOTS = 1 << 10;
    /** Longer tokens are not cached. */
    private static final int MAX_LENGTH = 4 << 10;

    private final AtomicReferenceArray<@Nullable Entry> slots = new AtomicReferenceArray<>(SLOTS);

    private record Entry(String token, Caller caller) {}

    boolean contains(String token) {
        Entry entry = slots.get(slot(token));
        return entry != null && entry.token.equals(token);
    }

    /** Returns the caller for a cached provider token, or null if the token is not cached or has expired. */
    @Nullable
    Caller find(Call call, String token, long revision) {
        Entry entry = slots.get(slot(token));
        if (entry == null || !entry.token.equals(token)) {
            return null;
        }
        Identity identity = call.identity();
        Caller known = entry.caller;
        return identity.isByToken()
                        && known.authRevision() == revision
                        && known.username().equals(identity.name())
                ? known
                : query(call, token, revision);
    }

    /** Returns the caller that the provider reports for a token, or null if the provider does not accept it. */
    @Nullable
    Caller query(Call call, String token, long revision) {
        Identity identity = call.identity();
        if (!identity.isByToken()) {
            return null;
        }
        Caller caller = Caller.fromProvider(identity.name(), revision);
        if (token.length() <= MAX_LENGTH) {
            slots.set(slot(token), new Entry(token, caller));
        }
        return caller;
    }

    private static int slot(String token) {
        int hash = token.hashCode();
        return (hash ^ (hash >>> 16)) & (SLOTS - 1);
    }
}
