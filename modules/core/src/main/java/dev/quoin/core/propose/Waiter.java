package dev.quoin.core.propose;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.HeldRequest;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Outcome;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the outcome of a proposed request. Called once, on any thread. Must not block. */
@FunctionalInterface
public interface Waiter {
    /** Delivers the outcome. */
    void done(Outcome outcome);

    /**
     * Asks the transport to keep a waiting request in the transport's own memory. Returns null if the transport does
     * not keep it. See {@link Call#hold}.
     */
    default @Nullable HeldRequest hold(ByteBuffer request) {
        return null;
    }

    /** Returns true if the client has gone. If its request is still waiting, the request then need not be proposed. */
    default boolean isCancelled() {
        return false;
    }

    /** Returns a waiter for a client's request, which is not sent to the leader after that client has given up. */
    static Waiter of(Call client, Consumer<Outcome> done) {
        return new Waiter() {
            @Override
            public void done(Outcome outcome) {
                done.accept(outcome);
            }

            @Override
            public boolean isCancelled() {
                return client.isCancelled();
            }
        };
    }

    /** Like {@link #of(Call, Consumer)}, and sends the outcome as the response. */
    static Waiter of(Call client) {
        return of(client, outcome -> CallResponses.send(client, outcome));
    }
}
