package dev.quoin.transport.grpc.client;

import dev.quoin.net.protocol.HeldMemory;

/**
 * The heap that the open calls of one connection use, apart from their messages. Owned by the connection's event loop.
 * It reserves a little more than it uses, so that most calls do not touch the counter that all loops share.
 */
final class CallMemory {
    private static final int FEW_CALLS_BYTES = 8 << 10;
    private static final int MAX_SPARE_BYTES = 8 << 10;

    private final HeldMemory.Share share;
    private final HeldMemory.Share overdraft;
    private long overdrawn;
    private long used;
    private long reserved;

    CallMemory(HeldMemory all, HeldMemory fewCalls) {
        overdraft = fewCalls.share();
        share = all.share();
    }

    /** Returns false if the budget is full. A few calls may exceed it, so that one client locks out no other. */
    boolean take(int bytes) {
        used += bytes;
        if (used <= reserved || reserve() || (used <= FEW_CALLS_BYTES && overdraw(bytes))) {
            return true;
        }
        used -= bytes;
        reserved = used;
        share.hold(reserved);
        return false;
    }

    void release(int bytes) {
        used -= bytes;
        if (overdrawn > 0) {
            overdrawn = Math.max(0, overdrawn - bytes);
            overdraft.hold(overdrawn);
        }
        if (reserved > used + 2 * spare()) {
            reserve();
        }
    }

    private boolean overdraw(int bytes) {
        boolean fits = overdraft.hold(overdrawn + bytes);
        overdrawn += fits ? bytes : 0;
        overdraft.hold(overdrawn);
        return fits;
    }

    private boolean reserve() {
        reserved = used + spare();
        return share.hold(reserved);
    }

    private long spare() {
        return Math.min(used / 2, MAX_SPARE_BYTES);
    }
}
