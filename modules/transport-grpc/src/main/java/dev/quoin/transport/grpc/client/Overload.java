package dev.quoin.transport.grpc.client;

import dev.quoin.api.support.OverloadLog;
import org.slf4j.LoggerFactory;

/** A reason for which this transport refuses calls. */
final class Overload {
    static final Overload CALLS =
            new Overload("the open calls fill the heap", "open fewer calls at once, or raise --memory");
    static final Overload REQUESTS = new Overload(
            "incomplete and waiting requests fill their memory",
            "send fewer large requests at once, or raise --grpc-max-held-requests and --grpc-max-held-requests-in-all");
    static final Overload SMALL_RESPONSES = new Overload(
            "clients do not read their responses", "fix those clients, or raise --grpc-max-queued-responses");
    static final Overload LARGE_RESPONSES =
            new Overload("large responses fill their memory", "list in pages, or raise --grpc-max-large-responses");

    private final OverloadLog log;

    private Overload(String cause, String remedy) {
        log = new OverloadLog(LoggerFactory.getLogger(Overload.class)::warn, cause, remedy);
    }

    /** Logs the remedy, and returns the status message for the client. */
    String report() {
        log.refused(System.nanoTime());
        return "etcdserver: too many requests";
    }
}
