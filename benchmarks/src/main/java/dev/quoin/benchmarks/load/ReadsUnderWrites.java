package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcConnection;
import java.util.List;

/**
 * Measures linearizable gets of one key while other clients put large values at full speed. One client in 9 is a
 * reader, and each client has its own connection if there are enough connections. This workload overrides the size
 * settings from the command line.
 */
final class ReadsUnderWrites {
    private static final int WRITERS = 64;
    private static final int READERS = 8;
    private static final int CLIENTS = WRITERS + READERS;
    private static final int VALUE_BYTES = 10 << 10;
    private static final long KEYS = 5_000;

    private static final int GET = 0;
    private static final int PUT = 1;

    private ReadsUnderWrites() {}

    static LoadShape shape(LoadShape wanted) {
        return new LoadShape(
                Math.min(wanted.connections(), CLIENTS),
                CLIENTS,
                wanted.watchers(),
                VALUE_BYTES,
                KEYS,
                1,
                wanted.writePercent(),
                wanted.seed(),
                0);
    }

    static List<Operation> operations(Requests requests) {
        return List.of(requests.getFirst(READERS), requests.put(WRITERS));
    }

    static Client client(GrpcConnection connection, Phase phase, Tally tally, int number, long seed) {
        boolean reads = number % (CLIENTS / READERS) == 0;
        return LoadClient.only(reads ? GET : PUT, reads, connection, phase, tally, seed);
    }
}
