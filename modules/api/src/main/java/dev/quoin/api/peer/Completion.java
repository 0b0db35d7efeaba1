package dev.quoin.api.peer;

/**
 * Receives the result of an asynchronous call. Exactly one of the two methods is called, exactly once.
 *
 * <p>Thread: each method that accepts a completion documents which thread calls the completion.
 *
 * <p>Blocks: it must not.
 *
 * @param <T> the result
 */
public interface Completion<T> {
    /** Called if the call succeeded. */
    void done(T result);

    /**
     * Called if the call failed or its outcome is unknown. The reason in {@code cause} tells which of the two happened.
     */
    void failed(ClusterException cause);
}
