package dev.quoin.tests.robustness.matrix;

import java.util.concurrent.CompletableFuture;

/** One request on a connection of its own. Counts the items of the response as they arrive. */
abstract class Exchange implements AutoCloseable {
    /** The count for a stream that is complete when it ends without an error. */
    static final int ALL = Integer.MAX_VALUE;

    /** Completes when the response has begun or the request has failed. */
    final CompletableFuture<Void> begun = new CompletableFuture<>();
    /** Completes with an empty string if the response is complete, and otherwise with the error. */
    final CompletableFuture<String> ended = new CompletableFuture<>();

    private final int expected;
    private int counted;

    Exchange(int expected) {
        this.expected = expected;
    }

    /** Records the items of one whole message. */
    final void received(int items) {
        counted += items;
        begun.complete(null);
        if (counted >= expected) {
            ended.complete("");
        }
    }

    /** Records that the server has ended the response without an error. */
    final void finished() {
        if (expected == ALL && counted > 0) {
            ended.complete("");
        }
        ended("the response ended");
    }

    /** Records the end of the response, which has no effect if it was complete. */
    final void ended(String reason) {
        begun.complete(null);
        ended.complete(reason + " after " + counted + " of " + expected + " items");
    }

    @Override
    public abstract void close();
}
