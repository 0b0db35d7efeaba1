package dev.quoin.transport.grpc.client;

import dev.quoin.net.protocol.HeldMemory;

/**
 * The heap that the open calls of one connection use, apart from their messages. Owned by the connection's event loop.
 * It reserves a little more than it uses, so that most calls do not touch the counter that all loops share.
 */
final class CallMemory {
    /** The heap of a call with the usual headers. */
    static final int CALL_BYTES = 640;

    private static final int MAX_SPARE_BYTES = 8 << 10;

    private final HeldMemory.Share share;
    private long used;
    private long reserved;

    CallMemory(HeldMemory all) {
        share = all.share();
    }

    /** Returns false if the budget is full. One usual call always fits, so that no client locks out the others. */
    boolean take(int bytes) {
        used += bytes;
        if (used <= reserved || reserve() || used <= CALL_BYTES) {
            return true;
        }
        used -= bytes;
        reserved = used;
        share.hold(reserved);
        return false;
    }

    void release(int bytes) {
        used -= bytes;
        if (reserved > used + 2 * spare()) {
            reserve();
        }
    }

    private boolean reserve() {
        reserved = used + spare();
        return share.hold(reserved);
    }

    private long spare() {
        return Math.min(used / 2, MAX_SPARE_BYTES);
    }
}
