package dev.quoin.tests.compat.differential;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.compat.api.Texts;

/**
 * One action that runs on both servers.
 *
 * @param stream the index of the watch stream that the step uses
 * @param head the store's revision when the step was generated; if the step runs at a different revision, the revisions
 *     in its request are shifted accordingly
 */
record Step(Kind kind, EtcdMethods method, int stream, Message request, long head) {

    /** The ways to execute a step. */
    enum Kind {
        CALL,
        COLLECT,
        WATCH,
        PROGRESS,
        REOPEN,
        KEEP_ALIVE,
        NAMELESS_LEASE,
        LEASE_ENDS
    }

    static Step call(EtcdMethods method, Message request, long head) {
        return new Step(Kind.CALL, method, 0, request, head);
    }

    static Step of(Kind kind, EtcdMethods method, Message request, long head) {
        return new Step(kind, method, 0, request, head);
    }

    static Step onStream(Kind kind, int stream, Message request, long head) {
        return new Step(kind, EtcdMethods.WATCH, stream, request, head);
    }

    /** Returns this step with its revisions shifted to the current revision {@code now}. */
    Step at(long now) {
        return now == head ? this : new Step(kind, method, stream, Revisions.moved(request, head, now), now);
    }

    @Override
    public String toString() {
        String where = method == EtcdMethods.WATCH ? "stream " + stream + " " : "";
        return kind + " " + where + method.path().replaceFirst(".*/", "") + " { " + Texts.of(request) + " } at " + head;
    }
}
