package dev.quoin.testkit.log;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the result of a call, which must complete exactly once. */
final class Reply<T> implements Completion<T> {
    private static final long PATIENCE_SECONDS = 60;
    private final CompletableFuture<T> answer = new CompletableFuture<>();

    @Override
    public void done(T result) {
        if (!answer.complete(result)) {
            throw new AssertionError("completed twice");
        }
    }

    @Override
    public void failed(ClusterException cause) {
        if (!answer.completeExceptionally(cause)) {
            throw new AssertionError("completed twice", cause);
        }
    }

    boolean isAnswered() {
        return answer.isDone();
    }

    boolean completesWithin(Duration time) {
        return answer.handle((_, _) -> true)
                .completeOnTimeout(false, time.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Returns the result, or fails the test. */
    T result() {
        try {
            return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new AssertionError(String.valueOf(e.getCause()), e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError("no response within " + PATIENCE_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Returns the call's failure, or fails the test if the call succeeded. */
    ClusterException failure() {
        try {
            throw new AssertionError("expected a failure, but got: " + result());
        } catch (AssertionError e) {
            if (e.getCause() instanceof ClusterException failure) {
                if (failure.getMessage() == null || failure.getMessage().contains("\n")) {
                    throw new AssertionError("the message is not one line: " + failure.getMessage(), failure);
                }
                return failure;
            }
            throw e;
        }
    }

    ClusterException.Reason reason() {
        return failure().reason();
    }
}
