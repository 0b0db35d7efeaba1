package dev.quoin.benchmarks.http2;

import dev.quoin.protocol.method.EtcdMethods;
import io.netty.buffer.ByteBuf;

/**
 * A reusable call, which lets the load generator avoid allocating per request. It belongs to one connection and is
 * accessed only on that connection's event loop.
 */
public abstract class GrpcCall {
    /** The size of the gRPC message prefix: a compression flag and a 4-byte length. */
    public static final int PREFIX_BYTES = 5;

    private EtcdMethods method = EtcdMethods.KV_RANGE;
    private byte[] frame = {};
    private int sent;
    private long received;

    private int streamId;
    private long sendWindow;
    private int unacknowledged;

    /** Creates a call without a request. */
    protected GrpcCall() {}

    /**
     * Sets the next request.
     *
     * @param frame the message with its gRPC prefix; must not change until the call completes
     */
    protected final void setRequest(EtcdMethods method, byte[] frame) {
        this.method = method;
        this.frame = frame;
    }

    /**
     * Called on the event loop when the call completes. The implementation may restart the call. The value of
     * {@link #received} stays valid until the call is restarted.
     */
    protected abstract void onComplete(GrpcStatus status);

    /** Called with response bytes as they arrive. The buffer is valid only until this method returns. */
    protected void read(ByteBuf data) {}

    /** Returns true if the client may send more requests on the same stream with {@link GrpcConnection#sendMore}. */
    protected boolean isOpenEnded() {
        return false;
    }

    /** Returns true if all request bytes have been sent. */
    protected final boolean isSent() {
        return unsent() == 0;
    }

    /** Returns the number of response bytes received so far, including gRPC prefixes. */
    protected final long received() {
        return received;
    }

    final void open(int stream, long window) {
        streamId = stream;
        sendWindow = window;
        sent = 0;
        received = 0;
        unacknowledged = 0;
    }

    final void more() {
        sent = 0;
    }

    final EtcdMethods method() {
        return method;
    }

    final int streamId() {
        return streamId;
    }

    final byte[] frame() {
        return frame;
    }

    final int sent() {
        return sent;
    }

    final int unsent() {
        return frame.length - sent;
    }

    final long sendWindow() {
        return sendWindow;
    }

    final void widen(long bytes) {
        sendWindow += bytes;
    }

    final void markSent(int bytes) {
        sent += bytes;
        sendWindow -= bytes;
    }

    /**
     * Counts received bytes. Returns the size of the window update to send, or 0 if fewer than {@code grantAt} bytes
     * have arrived since the last update.
     */
    final int markReceived(int bytes, int padding, int grantAt) {
        received += bytes;
        unacknowledged += bytes + padding;
        if (unacknowledged < grantAt) {
            return 0;
        }
        int grant = unacknowledged;
        unacknowledged = 0;
        return grant;
    }
}
