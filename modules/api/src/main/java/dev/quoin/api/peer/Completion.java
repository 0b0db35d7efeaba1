package dev.quoin.api.peer;

/**
 * Receives the result of an asynchronous call. Exactly one of the two methods is called, exactly once.
 *
 * <p>Thread: the method that takes the completion says which thread calls it.
 *
 * <p>Blocks: it must not.
 *
 * @param <T> the result
 */
public interface Completion<T> {
    /** Called if the call succeeded. */
    void done(T result);

    /** Called if the call failed or its outcome is unknown. The reason distinguishes the two. */
    void failed(ClusterException cause);
}
