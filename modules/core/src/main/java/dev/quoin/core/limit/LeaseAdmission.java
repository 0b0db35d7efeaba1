package dev.quoin.core.limit;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.quota.GrantedLeases;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.rpc.ForwardedCall;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Admits a lease grant if the client is below its limit for leases. At the limit, the grant waits while the agent looks
 * up which of the client's leases still exist, so that revocations and expiries need no bookkeeping. Thread-safe.
 */
record LeaseAdmission(Store store, Delays delays) {
    /** Passes a grant to {@code next} if it is within the rules. */
    void admit(Call call, ByteBuffer request, List<ClientLimit> rules, UnaryHandler next) {
        if (tryGrant(call, request, rules, next)) {
            return;
        }
        Delays.Held held = delays.hold(rules, request);
        if (held == null) {
            delays.reject(call, rules, Refusal.LEASES);
            return;
        }
        CostedCall.limited(call);
        long now = delays.limits().clock().nanoTime();
        long wait = rules.stream()
                .mapToLong(limit -> limit.leases().nanosUntilPrune(now))
                .max()
                .orElse(0);
        delays.limits().agent().schedule(Math.min(wait, delays.maxWaitNanos(call)), () -> {
            prune(rules);
            call.loop().execute(() -> {
                ByteBuffer copy = held.release();
                if (!CallResponses.closeIfCancelled(call) && !tryGrant(call, copy, rules, next)) {
                    delays.reject(call, rules, Refusal.LEASES);
                }
            });
        });
    }

    private void prune(List<ClientLimit> rules) {
        try (StoreView view = store.openView()) {
            long now = delays.limits().clock().nanoTime();
            rules.forEach(limit -> limit.leases().prune(id -> LeaseTable.exists(view, id), now));
        } catch (StorageException e) {
            // An exception would make the member exit. The leases keep counting until the next grant tries again.
        }
    }

    /** Returns false if the lease would exceed a rule's limit. */
    private static boolean tryGrant(Call call, ByteBuffer request, List<ClientLimit> rules, UnaryHandler next) {
        Grant grant = new Grant(call);
        for (ClientLimit limit : rules) {
            long max = limit.rule().getMaxLeases();
            if (max > 0) {
                if (!limit.leases().reserve(max)) {
                    grant.settle(0);
                    return false;
                }
                grant.reserved.add(limit.leases());
            }
        }
        try {
            next.handle(grant, request);
        } catch (RuntimeException e) {
            CallResponses.fail(grant, e);
        }
        return true;
    }

    /** A grant that settles its reservations before the client gets the outcome, and can send the next grant. */
    private static final class Grant extends ForwardedCall {
        private final List<GrantedLeases> reserved = new ArrayList<>();
        private final AtomicBoolean isSettled = new AtomicBoolean();

        Grant(Call call) {
            super(call);
        }

        @Override
        public void send(ByteBuffer message) {
            settle(Decoding.parse(() -> LeaseGrantResponse.parseFrom(message.duplicate()))
                    .getID());
            super.send(message);
        }

        @Override
        public void close(StatusCode code, String message) {
            settle(0);
            super.close(code, message);
        }

        void settle(long id) {
            if (isSettled.compareAndSet(false, true)) {
                reserved.forEach(leases -> leases.settle(id));
            }
        }
    }
}
