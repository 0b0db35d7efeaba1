package dev.quoin.tests.torture.traffic;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A stream to a member. When the stream ends, its status is checked and thrown as {@link CallFailed}. */
final class CheckedStream implements AutoCloseable {
    private final Incarnation process;
    private final EtcdMethods method;
    private final Journal journal;
    private final ApiStream stream;

    CheckedStream(Incarnation process, EtcdMethods method, Journal journal) {
        this(process, method, () -> process.open(method), journal);
    }

    /** Opens a stream on the caller's own connection to the process. */
    CheckedStream(Incarnation process, EtcdMethods method, Supplier<ApiStream> opener, Journal journal) {
        this.process = process;
        this.method = method;
        this.journal = journal;
        try {
            this.stream = opener.get();
        } catch (StatusRuntimeException e) {
            throw CallFailed.checked(process, EtcdMethods.AUTHENTICATE, e.getStatus(), List.of(), journal);
        }
    }

    void send(Message request) {
        stream.send(request);
    }

    /** Returns the next response, or empty after the timeout. */
    <R extends Message> Optional<R> poll(Class<R> type, Duration timeout) {
        try {
            return stream.poll(type, timeout);
        } catch (StatusRuntimeException e) {
            throw CallFailed.checked(process, method, e.getStatus(), List.of(), journal);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Journal.Stopped();
        }
    }

    /**
     * Returns the next response of a watch, or empty after the timeout. A member with a failing disk or damaged files
     * may cancel a watch whose events it cannot read. That counts as a failed call, as does an outdated token.
     */
    Optional<WatchResponse> pollWatch(Duration timeout) {
        Optional<WatchResponse> polled = poll(WatchResponse.class, timeout);
        WatchResponse response = polled.orElse(WatchResponse.getDefaultInstance());
        if (response.getCanceled()
                && response.getCompactRevision() == 0
                && (process.mayFail() || process.asksForLogin(response.getCancelReason()))) {
            throw new CallFailed(process.toString(), Status.CANCELLED.withDescription(response.getCancelReason()));
        }
        return polled;
    }

    /** Returns the next response, or fails like a unary call that times out. */
    <R extends Message> R next(Class<R> type) {
        return poll(type, Incarnation.TIMEOUT)
                .orElseThrow(() -> new CallFailed(process.toString(), Status.DEADLINE_EXCEEDED));
    }

    @Override
    public void close() {
        stream.close();
    }

    @Override
    public String toString() {
        return process.toString();
    }
}
