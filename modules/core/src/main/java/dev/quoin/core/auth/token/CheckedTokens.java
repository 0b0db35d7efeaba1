package dev.quoin.core.auth.token;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches recently verified tokens, so that a client's next requests skip signature verification. When the young
 * generation is full, it replaces the old one, which evicts the tokens not used since the last rotation. Thread-safe.
 */
final class CheckedTokens {
    private static final int MAX_YOUNG = 4096;

    private volatile Map<String, Checked> young = new ConcurrentHashMap<>();
    private volatile Map<String, Checked> old = Map.of();

    @Nullable
    Checked find(String token) {
        Checked found = young.get(token);
        if (found != null) {
            return found;
        }
        found = old.get(token);
        if (found != null) {
            keep(token, found);
        }
        return found;
    }

    void keep(String token, Checked checked) {
        Map<String, Checked> into = young;
        into.put(token, checked);
        if (into.size() > MAX_YOUNG) {
            turnOver(into);
        }
    }

    private synchronized void turnOver(Map<String, Checked> full) {
        if (young == full) {
            old = full;
            young = new ConcurrentHashMap<>();
        }
    }
}
