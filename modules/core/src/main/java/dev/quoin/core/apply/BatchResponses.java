package dev.quoin.core.apply;

import dev.quoin.core.propose.Waiter;
import dev.quoin.core.response.Outcome;
import dev.quoin.protocol.error.EtcdError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The requests of this member that wait for the commit of the current batch. They have no deadline, because a large
 * request may take long. Only the apply thread adds and sends them, but any thread may call {@link #timeOut}.
 */
final class BatchResponses {
    private List<Response> finished = new ArrayList<>();
    private @Nullable Waiter running;

    private record Response(Waiter waiter, Outcome outcome) {}

    synchronized void begin(Waiter waiter) {
        running = waiter;
    }

    /** Records the outcome of the request that began last, unless it has timed out. */
    synchronized void finish(Outcome outcome) {
        if (running != null) {
            finished.add(new Response(running, outcome));
            running = null;
        }
    }

    /** Responds to the finished requests, after their commit. */
    void send() {
        take(false).forEach(response -> response.waiter.done(response.outcome));
    }

    /** Fails all requests with an unknown outcome, and returns their number. */
    int timeOut() {
        List<Response> failed = take(true);
        failed.forEach(response -> response.waiter.done(Outcome.of(EtcdError.TIMEOUT)));
        return failed.size();
    }

    void discard() {
        take(true);
    }

    private synchronized List<Response> take(boolean all) {
        if (all && running != null) {
            finish(Outcome.of(EtcdError.TIMEOUT));
        }
        if (finished.isEmpty()) {
            return List.of();
        }
        List<Response> taken = finished;
        finished = new ArrayList<>();
        return taken;
    }
}
