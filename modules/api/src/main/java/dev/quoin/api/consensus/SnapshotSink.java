package dev.quoin.api.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Receives and installs a snapshot. If the member restarts before {@link #commit} returns, it has the old state. If it
 * restarts afterwards, it has the new state.
 *
 * <p>Thread: the engine's apply thread, which applies no entries while the sink is open. If
 * {@link StateMachine#stagesSnapshots} returns true, the threading rules of that method apply instead.
 *
 * <p>Blocks: every method may.
 */
public interface SnapshotSink {
    /**
     * Writes the buffer's remaining bytes.
     *
     * @throws IOException if the bytes are invalid or a disk error occurs; the engine then calls {@link #abort}
     */
    void write(ByteBuffer part) throws IOException;

    /**
     * Checks that the snapshot is complete, and does all work that is slow or needs disk space. {@link #commit} then
     * only has to switch to the new state. This method leaves the old state in place. An engine may skip it and call
     * {@link #commit} directly.
     *
     * @throws IOException if the snapshot is damaged or a disk error occurs; the engine then calls {@link #abort}
     */
    default void prepare() throws IOException {}

    /**
     * Checks that the snapshot is complete, and replaces the old state with it.
     *
     * <p>Durability: the new state is durable on return.
     *
     * @throws IOException if the snapshot is incomplete or a disk error occurs; the old state stays
     */
    void commit() throws IOException;

    /** Discards the snapshot and keeps the old state. */
    void abort();
}
