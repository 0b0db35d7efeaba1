package dev.quoin.testkit.host;

import org.jspecify.annotations.Nullable;

/** Unwinds the stack of a simulated process that has exited. The code under test must not catch it. */
public final class ProcessEnded extends Error {
    private static final long serialVersionUID = 1L;

    /** Creates an error with the reason for the exit. */
    public ProcessEnded(String reason) {
        this(reason, null);
    }

    /** Creates an error with the reason for the exit and its cause. */
    public ProcessEnded(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }
}
