package dev.quoin.api.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Receives and installs a snapshot. A restart finds the old state until {@link #commit} returns, and the new one
 * afterwards.
 *
 * <p>Thread: the engine's apply thread, which applies nothing meanwhile, unless {@link StateMachine#stagesSnapshots}.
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
     * Checks that the snapshot is complete, and does all work that needs time or space, so that {@link #commit} only
     * has to switch states. The old state stays in place. An engine need not call this before {@link #commit}.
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
