package dev.quoin.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.response.Resumable;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.testkit.transport.MemoryCall;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * An in-memory stream with flow control. Client requests are delivered as the server grants credit, and responses are
 * decoded and kept. Once the unread bytes fill the window, the call is not ready until the client reads. Thread-safe.
 */
final class TestCall extends MemoryCall {
    private final ArrayDeque<ByteBuffer> toServer = new ArrayDeque<>();
    private final List<WatchResponse> responses = new ArrayList<>();
    private long window = Long.MAX_VALUE;
    private long unread;
    private long maxUnread;
    private int requested;
    private CallListener listener;
    private StatusCode status;
    private String statusText;
    private boolean cancelled;
    private boolean takesLargeMessages = true;
    private ByteBuffer largeMessage;
    private boolean takesPreviews;
    private ByteBuffer preview;

    TestCall() {
        super(EtcdMethods.WATCH.path(), Runnable::run);
    }

    static TestCall open(StreamHandler handler) {
        TestCall call = new TestCall();
        CallListener listener = handler.open(call);
        synchronized (call) {
            call.listener = listener;
        }
        return call;
    }

    /** Ends the stream as a member does that cannot serve it. */
    synchronized void memberEnds() {
        Resumable.end(listener, () -> close(StatusCode.UNAVAILABLE, "ended"));
    }

    synchronized void clientSends(WatchRequest request) {
        clientSends(ByteBuffer.wrap(request.toByteArray()));
    }

    synchronized void clientSends(ByteBuffer bytes) {
        toServer.add(bytes);
        deliver();
    }

    private void deliver() {
        while (listener != null && !cancelled && status == null && requested > 0 && !toServer.isEmpty()) {
            requested--;
            listener.onMessage(toServer.remove());
        }
    }

    /** Limits the window to {@code bytes}. From now on, only {@link #clientReads} consumes responses. */
    synchronized void slowDown(long bytes) {
        clientReads(bytes);
    }

    /** Makes the client read all responses sent so far. */
    synchronized void clientReads() {
        clientReads(window);
    }

    /** Removes the window, so that responses are consumed immediately. */
    synchronized void speedUp() {
        clientReads(Long.MAX_VALUE);
    }

    private void clientReads(long newWindow) {
        boolean wasReady = isReady();
        unread = 0;
        window = newWindow;
        if (!wasReady && isReady()) {
            listener.onReady();
        }
    }

    synchronized void takePreviews() {
        takesPreviews = true;
    }

    synchronized void takeWholeMessagesOnly() {
        takesLargeMessages = false;
    }

    synchronized void clientCancels() {
        cancelled = true;
        listener.onCancel();
    }

    synchronized void clientHalfCloses() {
        listener.onHalfClose();
    }

    /** Returns the number of requests that the server has not received yet. */
    synchronized int waitingRequests() {
        return toServer.size();
    }

    synchronized long maxUnread() {
        return maxUnread;
    }

    /** Returns the responses since the last call. */
    synchronized List<WatchResponse> takeResponses() {
        List<WatchResponse> taken = List.copyOf(responses);
        responses.clear();
        return taken;
    }

    /** Waits for at least one response, and returns all that have arrived. */
    synchronized List<WatchResponse> awaitResponses() throws InterruptedException {
        while (responses.isEmpty()) {
            assertThat(status).isNull();
            wait();
        }
        return takeResponses();
    }

    synchronized StatusCode status() {
        return status;
    }

    synchronized String statusText() {
        return statusText;
    }

    @Override
    protected synchronized void received(byte[] message) {
        assertThat(status).as("status when a response is sent").isNull();
        if (!cancelled) {
            if (preview != null && largeMessage == null) {
                preview.put(message);
            } else if (largeMessage == null) {
                responses.add(decode(message));
            } else if (!largeMessage.put(message).hasRemaining()) {
                responses.add(decode(largeMessage.array()));
                if (takesPreviews) {
                    assertThat(largeMessage.flip()).isEqualTo(preview.flip());
                }
                preview = null;
                largeMessage = null;
            }
            unread += message.length;
            maxUnread = Math.max(maxUnread, unread);
            notifyAll();
        }
    }

    @Override
    public synchronized boolean beginLargeMessage(int size) {
        assertThat(largeMessage).as("an incomplete large message").isNull();
        largeMessage = takesLargeMessages ? ByteBuffer.allocate(size) : null;
        return takesLargeMessages;
    }

    @Override
    public synchronized boolean previewLargeMessage(int size) {
        preview = takesPreviews ? ByteBuffer.allocate(size) : null;
        return takesPreviews;
    }

    /** Decodes a response, and checks that the custom encoding equals protobuf's own. */
    private static WatchResponse decode(byte[] bytes) {
        try {
            WatchResponse response = WatchResponse.parseFrom(bytes);
            assertThat(response.toByteArray()).isEqualTo(bytes);
            return response;
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public synchronized void close(StatusCode code, String message) {
        status = code;
        statusText = message;
        notifyAll();
    }

    @Override
    public synchronized boolean isReady() {
        return !cancelled && unread < window;
    }

    @Override
    public synchronized void request(int messages) {
        requested += messages;
        deliver();
    }

    @Override
    public synchronized boolean isCancelled() {
        return cancelled;
    }
}
