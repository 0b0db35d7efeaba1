package dev.quoin.api.transport;

import dev.quoin.api.auth.Identity;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One call of a client, between a transport and the core.
 *
 * <p>Thread: sending and ending may happen on any thread, by one thread at a time. The transport collects what comes
 * from other threads than the event loop, so that many answers in a row cost one wake-up and one flush. The other
 * methods are for any thread too.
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
     * Returns who asks, as far as the connection and the headers tell. The first call may verify a token, on the event
     * loop; later ones return the same.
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
     * Returns memory for a message, of the kind that the transport sends at the least cost. It belongs to the caller
     * until it is sent, or until it ends the call, when the transport takes back what was not sent. A transport whose
     * memory for answers is used up ends the call from outside, with {@link StatusCode#RESOURCE_EXHAUSTED}; the buffer
     * returned can be filled all the same.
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
     * Begins the response of a unary call, which then is sent piece by piece: what is sent from now on is part of one
     * message of this size, and must come to exactly as much before the call is ended with {@link StatusCode#OK}. So a
     * large answer need not be in memory as a whole. {@link #isReady} and the listener tell when the client has taken
     * what was sent. Ended with another code, the response breaks off without a status.
     *
     * @param size in bytes
     * @param listener gets {@link CallListener#onReady} and {@link CallListener#onCancel}, and nothing else
     * @return false where this call takes whole messages only; nothing was done then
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
     * Returns true when so much of what was sent has left that more should be sent. Otherwise
     * {@link CallListener#onReady} tells when it has. A message counts from {@code send} on.
     *
     * <p>In a unary call that has sent nothing, false means that memory for large answers is short: a large one should
     * not be put together, but go through {@link #sendInPieces}.
     */
    boolean isReady();

    /** Asks for that many further messages of a streaming call. The message of a unary call comes by itself. */
    void request(int messages);

    /** Returns true when the call has ended from outside: cancelled, past its deadline, or its connection was lost. */
    boolean isCancelled();
}
