package dev.quoin.server.node;

import dev.quoin.node.Node;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The pending record of how the process ends. The process waits for it only briefly, because the disk may hang. */
final class EndRecord {
    private static final long TIMEOUT_MILLIS = 300;

    private final CountDownLatch written = new CountDownLatch(1);

    private EndRecord() {}

    static EndRecord ofStop(Node node) {
        EndRecord end = new EndRecord();
        node.recordStop(end.written::countDown);
        return end;
    }

    static EndRecord ofFatalError(Node node) {
        EndRecord end = new EndRecord();
        node.recordFatalError(end.written::countDown);
        return end;
    }

    void await() {
        try {
            boolean _ = written.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
