package dev.quoin.core.read;

import dev.quoin.api.support.ResourceQueue;
import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.Call;
import dev.quoin.core.response.CallResponses;
import dev.quoin.protocol.error.EtcdError;
import java.util.function.Consumer;

/**
 * Runs reads on the reader threads as permits become available. A read has no view and no response while it waits for
 * its first permit. Thread-safe.
 */
public final class ReadQueue {
    /** The heap of a decoded request that is too small to be charged elsewhere. */
    private static final int REQUEST_BYTES = 512;

    private final Readers readers;
    private final ResourceQueue permits;
    private final PauseRules rules;

    ReadQueue(Readers readers, ResourceQueue permits, PauseRules rules) {
        this.readers = readers;
        this.permits = permits;
        this.rules = rules;
    }

    public Readers readers() {
        return readers;
    }

    ResourceQueue permits() {
        return permits;
    }

    PauseRules rules() {
        return rules;
    }

    /**
     * Queues a read.
     *
     * @param read takes over the permit. If it throws, the permit is released and the call fails
     * @param abandoned runs instead of the read if the call is canceled or refused, and has been closed
     */
    void submit(Call call, long weight, Consumer<Permit> read, Runnable abandoned) {
        ResourceQueue.Waiter waiter = new ResourceQueue.Waiter() {
            @Override
            public boolean isCancelled() {
                return call.isCancelled();
            }

            @Override
            public void granted(Permit permit) {
                if (!readers.offer(() -> run(call, permit, read))) {
                    permit.close();
                    dropped();
                }
            }

            @Override
            public void dropped() {
                if (!CallResponses.closeIfCancelled(call)) {
                    CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
                }
                abandoned.run();
            }
        };
        if (!permits.acquire(call.remoteAddress(), weight, REQUEST_BYTES, waiter)) {
            waiter.dropped();
        }
    }

    private static void run(Call call, Permit permit, Consumer<Permit> read) {
        try {
            read.accept(permit);
        } catch (RuntimeException e) {
            permit.close();
            CallResponses.fail(call, e);
        }
    }
}
