package dev.quoin.core.rpc;

import dev.quoin.api.consensus.Priority;
import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.auth.identity.Authentication;
import dev.quoin.core.auth.identity.DeferredStream;
import dev.quoin.core.auth.rules.Access;
import dev.quoin.core.auth.rules.KeysOfLease;
import dev.quoin.core.auth.rules.RequestRules;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.LeaseKeys;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes requests before they are proposed. Requests are authorized a second time when they are applied. This
 * member's auth state may be stale, so a failed check does not reject a request at once. The check is first repeated
 * after a read barrier.
 */
public final class Authorizer {
    private static final int MAX_EARLY_KEYS = 256;

    private final Authentication authentication;
    private final Store store;
    private final LinearizableReads reads;
    private final HeapBudget copies;

    /** Creates an authorizer whose waiting requests count against {@code copies}. */
    public Authorizer(Authentication authentication, Store store, LinearizableReads reads, HeapBudget copies) {
        this.copies = copies;
        this.authentication = authentication;
        this.store = store;
        this.reads = reads;
    }

    /** Returns true if authentication is enabled. */
    boolean isEnabled() {
        return authentication.isOn();
    }

    Authentication authentication() {
        return authentication;
    }

    /**
     * Returns a lookup that yields only the first keys of a lease. The lookup is used for the early permission check of
     * a write, which runs on the call's event loop. All keys are checked later, when the write is applied.
     */
    KeysOfLease keysOfLease() {
        return (lease, visitor) -> {
            int[] left = {MAX_EARLY_KEYS};
            try (StoreView view = store.openView()) {
                LeaseKeys.forEach(view.backend(), lease, key -> {
                    visitor.accept(key);
                    return --left[0] > 0;
                });
            }
        };
    }

    /** Throws if the caller may not run a read-only transaction. */
    public void requireTxn(Call call, TxnRequest txn) {
        if (isEnabled()) {
            RequestRules.txn(authentication.access(call), txn, keysOfLease());
        }
    }

    /** Passes a request on if its caller is an administrator after a read barrier. */
    void admin(Call call, ByteBuffer request, BiConsumer<Caller, ByteBuffer> then) {
        checkAfterBarrier(call, request, Access::requireAdmin, then);
    }

    /** Passes a request on if its token, if any, is valid after a read barrier. */
    void identifyAfterBarrier(Call call, ByteBuffer request, BiConsumer<Caller, ByteBuffer> then) {
        checkAfterBarrier(call, request, access -> {}, then);
    }

    /** Opens a stream after a read barrier. */
    CallListener openAfterBarrier(Call call, StreamHandler handler) {
        DeferredStream stream = new DeferredStream(call, handler);
        reads.begin(call, stream::open);
        return stream;
    }

    /**
     * Like {@link #check}, but validates a token only after a read barrier. This is for requests whose auth revision is
     * not compared when they are applied. A lagging member would otherwise propose them for a token that has been
     * revoked.
     */
    void confirm(
            Call call, Caller caller, ByteBuffer request, Consumer<Access> needs, BiConsumer<Caller, ByteBuffer> then) {
        if (isEnabled() && authentication.hasToken(call)) {
            checkAfterBarrier(call, request, needs, then);
        } else {
            check(call, caller, request, needs, then);
        }
    }

    /**
     * Passes a request to {@code then} if it is permitted, and otherwise fails the call.
     *
     * @param request valid until this method returns
     * @param needs throws if the request is not permitted
     * @param then receives the caller and the request; that request is valid only until {@code then} returns
     */
    void check(
            Call call, Caller caller, ByteBuffer request, Consumer<Access> needs, BiConsumer<Caller, ByteBuffer> then) {
        // Skip the check while auth is disabled, because it would needlessly copy every key of a transaction.
        if (!isEnabled() || isPermitted(caller, needs)) {
            then.accept(caller, request);
            return;
        }
        RareBranch.PERMISSION_RECHECKED.reached();
        checkAfterBarrier(call, request, needs, then);
    }

    private void checkAfterBarrier(
            Call call, ByteBuffer request, Consumer<Access> needs, BiConsumer<Caller, ByteBuffer> then) {
        Copy copy = copy(call, request);
        if (copy != null) {
            reads.begin(call.loop(), Priority.NORMAL, () -> checkAgain(call, copy.release(), needs, then), error -> {
                copy.release();
                CallResponses.fail(call, error);
            });
        }
    }

    /** A request that waits until this member knows the caller's token or permissions. */
    record Copy(ByteBuffer request, HeapBudget.Reservation memory) {
        ByteBuffer release() {
            memory.close();
            return request;
        }
    }

    /** Copies a request. If too many are waiting, fails the call and returns null. */
    @Nullable
    Copy copy(Call call, ByteBuffer request) {
        HeapBudget.Reservation memory = copies.newReservation();
        if (!memory.tryReserve(request.remaining())) {
            CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
            return null;
        }
        return new Copy(
                ByteBuffer.allocate(request.remaining())
                        .put(request.duplicate())
                        .flip(),
                memory);
    }

    private boolean isPermitted(Caller caller, Consumer<Access> needs) {
        try {
            needs.accept(authentication.access(caller));
            return true;
        } catch (RequestException e) {
            return false;
        }
    }

    private void checkAgain(
            Call call, ByteBuffer request, Consumer<Access> needs, BiConsumer<Caller, ByteBuffer> then) {

        if (CallResponses.closeIfCancelled(call)) {
            return;
        }
        try {
            Caller caller = authentication.of(call);
            needs.accept(authentication.access(caller));
            then.accept(caller, request);
        } catch (RuntimeException e) {
            CallResponses.fail(call, e);
        }
    }
}
