package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcConnection;

/** A client with one request in flight at a time. Confined to its connection's event loop. */
interface Client {
    /** Sends the next request, or notifies the phase that this client has finished. */
    void next(long now);

    /** Makes the clients of a phase. */
    @FunctionalInterface
    interface Maker {
        /** Creates a client. {@code number} is its index in the phase, starting at 0. */
        Client make(GrpcConnection connection, Phase phase, Tally tally, int number, long seed);
    }
}
