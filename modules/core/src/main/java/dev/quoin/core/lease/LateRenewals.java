package dev.quoin.core.lease;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds renewals that arrived after a lease expired but before its revocation was applied. These renewals complete only
 * after the lease and its keys are deleted. A client that learns of the expiry therefore finds none of the keys.
 * Thread-safe.
 */
final class LateRenewals {
    /**
     * The maximum number of waiting renewals. Each keep-alive stream has at most one, but waiting streams can
     * accumulate while an alarm blocks revocations.
     */
    private static final int MAX_WAITING = 1 << 16;

    private final Map<Long, List<Runnable>> waiting = new HashMap<>();
    private int count;

    /** Defers a response until the lease is deleted. Returns false if too many are waiting. */
    synchronized boolean add(long lease, Runnable complete) {
        if (count >= MAX_WAITING) {
            return false;
        }
        count++;
        waiting.computeIfAbsent(lease, id -> new ArrayList<>()).add(complete);
        return true;
    }

    /** Completes the renewals of a deleted lease. */
    void complete(long lease) {
        take(lease).forEach(Runnable::run);
    }

    /** Completes all renewals, because this member no longer tracks leases. */
    void completeAll() {
        takeAll().forEach(Runnable::run);
    }

    private synchronized List<Runnable> take(long lease) {
        if (count == 0) {
            return List.of();
        }
        List<Runnable> replies = waiting.remove(lease);
        count -= replies == null ? 0 : replies.size();
        return replies == null ? List.of() : replies;
    }

    private synchronized List<Runnable> takeAll() {
        List<Runnable> all = waiting.values().stream().flatMap(List::stream).toList();
        waiting.clear();
        count = 0;
        return all;
    }
}
