package dev.quoin.core.propose;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.HeldRequest;
import dev.quoin.core.answer.Outcome;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Waits for the outcome of a request it proposed. Called once, on whatever thread knows first; must not block. */
@FunctionalInterface
public interface Waiter {
    /** The outcome. */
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
