package dev.quoin.api.transport;

import dev.quoin.api.auth.Identity;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One call of a client, between a transport and the core.
 *
 * <p>Thread: sending and ending may happen on any thread, by one thread at a time. The transport batches messages from
 * threads other than the event loop, so that many responses in a row cost one wake-up and one flush. The other methods
 * may also be called on any thread.
 *
 * <p>Blocks: no.
 *
 * <p>After the end of a call, and after its cancellation, sending and ending have no effect.
 */
public interface Call {
    /** Returns the full name of the method. */
    String method();

    /**
     * Returns the first value of a request header, or null when there is none. A value of a binary header is returned
     * as it was sent, in base64.
     *
     * @param name in lower case
     */
    @Nullable
    String header(String name);

    /** Returns the address of the client for logs: {@code host:port}, or the path of a Unix domain socket. */
    String remoteAddress();

    /**
     * Returns the caller's identity, as derived from the connection and the headers. The first call may verify a token,
     * on the event loop; later ones return the same result.
     */
    Identity identity();

    /**
     * Returns the time at which the client gives up, in nanoseconds on the clock of {@link System#nanoTime};
     * {@link Long#MAX_VALUE} without a deadline. The transport itself ends the call at that time, so a handler need not
     * watch it.
     */
    long deadlineNanos();

    /** Returns the event loop that owns this call. It runs tasks in order; many tasks in a row cost one wake-up. */
    Executor loop();

    /**
     * Allocates a message buffer of the kind that the transport sends most cheaply. The caller owns it until it is sent
     * or the call ends, when the transport reclaims unsent buffers. If the transport's response memory is exhausted, it
     * cancels the call with {@link StatusCode#RESOURCE_EXHAUSTED}; the returned buffer can still be filled.
     *
     * @param size in bytes; the buffer begins at position 0, and its limit is this size
     */
    ByteBuffer allocate(int size);

    /** Sends a message. The buffer belongs to the transport from now on, and its content must not change. */
    void send(ByteBuffer message);

    /**
     * Sends one message that consists of parts, as {@link #send(ByteBuffer)} does, without copying the parts together.
     */
    void send(List<ByteBuffer> parts);

    /**
     * Starts sending the response of a unary call in chunks, so that a large response need not be in memory at once.
     * Subsequent sends are parts of one message, and must add up to exactly {@code size} before the call is closed with
     * {@link StatusCode#OK}. {@link #isReady} and the listener signal when the client has consumed the data sent so
     * far. If the call is closed with another code, the response is aborted without a status.
     *
     * @param size the message size in bytes
     * @param listener receives only {@link CallListener#onReady} and {@link CallListener#onCancel}
     * @return false if this call accepts only whole messages; the call is then unchanged
     */
    default boolean sendInPieces(int size, CallListener listener) {
        return false;
    }

    /**
     * Keeps the request of a unary call in the transport's memory, because the member cannot process it yet. The
     * transport bounds this memory, and slows its clients down while it holds much. Called at most once for a call.
     *
     * @param request the message of this call; its position does not change
     * @return null if the transport does not hold the request. The caller then copies it, or refuses the call
     */
    default @Nullable HeldRequest hold(ByteBuffer request) {
        return null;
    }

    /**
     * Begins a message of a streaming call that is too large to hold in memory. The following calls of {@code send}
     * supply consecutive pieces of this message, whose sizes must add up to exactly {@code size}. After the last piece,
     * {@code send} sends whole messages again. {@link #isReady} and {@link CallListener#onReady} pace the pieces.
     *
     * <p>If the call ends before the last piece, the client gets an error and no part of the message.
     *
     * @param size the size of the message in bytes; positive
     * @return false if this call takes whole messages only; the call is then unchanged
     */
    default boolean beginLargeMessage(int size) {
        return false;
    }

    /** Sends the response of a unary call, and ends the call with {@link StatusCode#OK}. */
    default void complete(ByteBuffer response) {
        send(response);
        close(StatusCode.OK, "");
    }

    /** Ends the call with an error. In a streaming call the messages that were sent before are delivered first. */
    default void fail(StatusCode code, String message) {
        close(code, message);
    }

    /** Ends the call. The messages that were sent before are delivered first, then the code and the text. */
    void close(StatusCode code, String message);

    /**
     * Returns true if enough buffered output has drained that more should be sent. Otherwise
     * {@link CallListener#onReady} signals when it has. A message counts as buffered from {@code send} on.
     *
     * <p>In a unary call that has sent nothing, false means that memory for large responses is low: a large response
     * should be sent with {@link #sendInPieces} instead of being built in memory.
     */
    boolean isReady();

    /** Requests that many more messages of a streaming call. The message of a unary call is delivered automatically. */
    void request(int messages);

    /** Returns true if the call was cancelled, exceeded its deadline or lost its connection. */
    boolean isCancelled();
}
