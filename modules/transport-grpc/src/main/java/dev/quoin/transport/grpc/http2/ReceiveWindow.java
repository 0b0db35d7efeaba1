package dev.quoin.transport.grpc.http2;

/** A receive window: the credit that the client has not used yet, and the credit that is due to be returned to it. */
final class ReceiveWindow {
    private int open;
    private int owed;

    /** Creates a window whose size has been announced to the client. */
    ReceiveWindow(int size) {
        this.open = size;
    }

    /** Counts received bytes. Returns false if the client exceeded the window. */
    boolean receive(int bytes) {
        open -= bytes;
        return open >= 0;
    }

    /**
     * Counts processed bytes. Returns the window increment to announce, or 0 while the increment is too small to be
     * worth a frame.
     *
     * @param announcedSize the window size last announced to the client, which is smaller than usual under backpressure
     */
    int consume(int bytes, int announcedSize) {
        owed += bytes;
        if (owed < announcedSize / 2) {
            return 0;
        }
        int increment = owed;
        open += increment;
        owed = 0;
        return increment;
    }

    /** Extends the window by up to this many bytes, and returns the increment to announce. */
    int extend(int bytes) {
        int increment = Math.min(bytes, Integer.MAX_VALUE - open - owed);
        open += increment;
        return increment;
    }
}
