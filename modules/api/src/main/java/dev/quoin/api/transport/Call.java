package dev.quoin.api.transport;

import dev.quoin.api.auth.Identity;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A client's call, which a transport passes to the core.
 *
 * <p>Thread: any thread may send messages and end the call, but only one thread at a time. The other methods may also
 * be called on any thread. If a thread other than the event loop sends messages, the transport batches them. Many
 * consecutive responses then cost only one wake-up and one flush.
 *
 * <p>Blocks: no.
 *
 * <p>After a call has ended or been cancelled, sending a message or ending the call has no effect.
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
     * Returns the caller's identity, as derived from the connection and the headers. The first invocation of this
     * method may verify a token, on the event loop. Later invocations return the same result.
     */
    Identity identity();

    /**
     * Identifies the caller again, so that the core notices if a token expires while a stream is open. Does not change
     * the result of {@link #identity}. A transport that does not override this method keeps accepting such a token.
     */
    default Identity currentIdentity() {
        return identity();
    }

    /**
     * Returns the client's deadline, in nanoseconds on the clock of {@link System#nanoTime}, or {@link Long#MAX_VALUE}
     * if there is none. The transport itself ends the call at the deadline, so a handler need not check it.
     */
    long deadlineNanos();

    /** Returns the event loop that owns this call. It runs tasks in order; many tasks in a row cost one wake-up. */
    Executor loop();

    /**
     * Allocates a message buffer of the kind that the transport sends most cheaply. The caller owns the buffer until
     * the buffer is sent or the call ends. When the call ends, the transport reclaims any unsent buffers.
     *
     * <p>If the transport has run out of memory for responses, it cancels the call with
     * {@link StatusCode#RESOURCE_EXHAUSTED}. Even then, this method returns a buffer that the caller can fill.
     *
     * @param size the size in bytes. The buffer begins at position 0, and its limit is this size.
     */
    ByteBuffer allocate(int size);

    /** Sends a message. The buffer belongs to the transport from now on, and its content must not change. */
    void send(ByteBuffer message);

    /**
     * Sends the given buffers as one message, without copying them into a single buffer. The rules of
     * {@link #send(ByteBuffer)} apply.
     */
    void send(List<ByteBuffer> parts);

    /**
     * Starts sending the response of a unary call in pieces, so that a large response need not be in memory all at
     * once. Each later {@code send} supplies the next piece of the response message. The pieces must add up to exactly
     * {@code size} bytes before the call is closed with {@link StatusCode#OK}. If the call is closed with any other
     * code, the transport aborts the response and sends no status. {@link #isReady} and the listener signal when the
     * client has consumed the pieces sent so far.
     *
     * @param size the message size in bytes
     * @param listener receives only {@link CallListener#onReady} and {@link CallListener#onCancel}
     * @return false if this call accepts only whole messages; the call is then unchanged
     */
    default boolean sendInPieces(int size, CallListener listener) {
        return false;
    }

    /**
     * Keeps the request of a unary call in the transport's memory, because the member cannot process the request yet.
     * The transport limits the memory for held requests, and slows down its clients while much of that memory is in
     * use. Called at most once for a call.
     *
     * @param request the message of this call; its position does not change
     * @return null if the transport does not hold the request. The caller must then copy the request or reject the
     *     call.
     */
    default @Nullable HeldRequest hold(ByteBuffer request) {
        return null;
    }

    /**
     * Starts sending one message of a streaming call in pieces. Use this for a message that is too large to hold in
     * memory. Each later {@code send} supplies the next piece, and the pieces must add up to exactly {@code size}
     * bytes. After the last piece, {@code send} sends whole messages again. {@link #isReady} and
     * {@link CallListener#onReady} signal when to send more pieces.
     *
     * <p>If the call ends before the last piece, the client gets an error and no part of the message.
     *
     * @param size the size of the message in bytes; positive
     * @return false if this call takes whole messages only; the call is then unchanged
     */
    default boolean beginLargeMessage(int size) {
        return false;
    }

    /**
     * Offers to send a large message twice. A transport accepts if it converts messages to another encoding, and must
     * announce their converted length. The caller then sends the pieces as after {@link #beginLargeMessage}, but the
     * client receives none of them. Next, the caller calls {@link #beginLargeMessage}, which must return true, and
     * sends the same bytes again.
     *
     * @param size the size of the message in bytes; positive
     * @return false if the transport needs no preview; the call is then unchanged
     */
    default boolean previewLargeMessage(int size) {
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

    /**
     * Ends the call. The client first receives all previously sent messages, and then the status code and status
     * message.
     */
    void close(StatusCode code, String message);

    /**
     * Returns true if the caller should send more, because little output is buffered. A message counts as buffered as
     * soon as it is passed to {@code send}. If this method returns false, {@link CallListener#onReady} is called once
     * enough output has drained.
     *
     * <p>The result has a different meaning in a unary call that has sent nothing yet. There, false means that the
     * transport is low on memory for large responses. The caller should then send a large response with
     * {@link #sendInPieces} instead of building the whole response in memory.
     */
    boolean isReady();

    /**
     * Asks the transport to deliver the given number of additional request messages. Only streaming calls need this,
     * because the request of a unary call is delivered automatically.
     */
    void request(int messages);

    /** Returns true if the call was cancelled, exceeded its deadline or lost its connection. */
    boolean isCancelled();

    /**
     * Asks the client to send its next calls to other members, because this member cannot reach the cluster. This is a
     * hint, which a transport may ignore. It MUST NOT fail this call or any other, and a client that knows no other
     * member MUST still be served.
     */
    default void preferOtherMembers() {}

    /**
     * Like {@link #preferOtherMembers}, but also declares that this call has had no effect. If the caller then fails it
     * with {@link StatusCode#UNAVAILABLE} before any message, the transport may replace the status with a signal that
     * makes the client's library repeat the call, such as HTTP/2's {@code REFUSED_STREAM}. Call it on the event loop.
     */
    default void retryElsewhere() {
        preferOtherMembers();
    }
}
