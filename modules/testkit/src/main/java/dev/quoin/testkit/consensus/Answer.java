package dev.quoin.testkit.consensus;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import org.jspecify.annotations.Nullable;

/** Records the outcome of an asynchronous operation. A second completion fails the test. */
public final class Answer<T> implements Completion<T> {
    private boolean answered;
    private @Nullable T result;
    private ClusterException.@Nullable Reason failure;
    private String message = "";

    /** Creates an instance that is not yet completed. */
    public Answer() {}

    @Override
    public void done(T value) {
        once();
        result = value;
    }

    @Override
    public void failed(ClusterException cause) {
        once();
        failure = cause.reason();
        message = String.valueOf(cause.getMessage());
    }

    /** Returns true if the operation has succeeded or failed. */
    public boolean isAnswered() {
        return answered;
    }

    /** Returns the result, or null if the operation has not succeeded. */
    public @Nullable T result() {
        return result;
    }

    /** Returns the reason for the failure, or null if the operation has not failed. */
    public ClusterException.@Nullable Reason failure() {
        return failure;
    }

    /** Returns the failure message, or an empty string if there is none. */
    public String message() {
        return message;
    }

    private void once() {
        if (answered) {
            throw new AssertionError("completed twice");
        }
        answered = true;
    }
}
