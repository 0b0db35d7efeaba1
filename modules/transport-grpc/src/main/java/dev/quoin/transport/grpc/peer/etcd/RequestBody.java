package dev.quoin.transport.grpc.peer.etcd;

import io.netty.buffer.ByteBuf;
import java.io.IOException;

/** Receives the body of a request. Called on the connection's event loop. */
interface RequestBody {
    /**
     * Receives the next bytes.
     *
     * @throws IOException if they are invalid
     */
    void take(ByteBuf bytes) throws IOException;

    /** Called after the available input has been delivered. */
    default void pause() {}

    /** Called when the body is complete. */
    void end() throws IOException;

    /** Called if the connection is lost. */
    default void broken() {}
}
