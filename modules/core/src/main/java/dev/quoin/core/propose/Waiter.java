package dev.quoin.core.propose;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.HeldRequest;
import dev.quoin.core.answer.Outcome;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Receives the outcome of a proposed request. Called once, on any thread. Must not block. */
@FunctionalInterface
public interface Waiter {
    /** Delivers the outcome. */
    void done(Outcome outcome);

    /** Keeps a request that has to wait in its transport's memory, or returns null. See {@link Call#hold}. */
    default @Nullable HeldRequest hold(ByteBuffer request) {
        return null;
    }

    /** Returns true if the client has gone, so that a request that still waits need not be proposed. */
    default boolean isCancelled() {
        return false;
    }
}
