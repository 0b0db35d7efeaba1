package dev.quoin.core.auth.token;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches recently verified tokens, so that a client's next requests skip signature verification. The cache has a young
 * and an old generation. When the young generation is full, it becomes the old one, and the previous old generation is
 * dropped. This evicts the tokens that have not been used since the last rotation. Thread-safe.
 */
final class VerifiedTokenCache {
    private static final int MAX_YOUNG = 4096;

    private volatile Map<String, VerifiedToken> young = new ConcurrentHashMap<>();
    private volatile Map<String, VerifiedToken> old = Map.of();

    @Nullable
    VerifiedToken find(String token) {
        VerifiedToken found = young.get(token);
        if (found != null) {
            return found;
        }
        found = old.get(token);
        if (found != null) {
            keep(token, found);
        }
        return found;
    }

    void keep(String token, VerifiedToken checked) {
        Map<String, VerifiedToken> into = young;
        into.put(token, checked);
        if (into.size() > MAX_YOUNG) {
            rotate(into);
        }
    }

    private synchronized void rotate(Map<String, VerifiedToken> full) {
        if (young == full) {
            old = full;
            young = new ConcurrentHashMap<>();
        }
    }
}
