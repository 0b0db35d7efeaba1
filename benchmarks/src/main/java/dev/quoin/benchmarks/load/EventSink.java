package dev.quoin.benchmarks.load;

import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.EventExecutor;

/** Receives watch events. */
@FunctionalInterface
interface EventSink {
    /** Ignores all events. */
    EventSink NONE = (loop, in, valueAt) -> {};

    /**
     * Called for a put whose value starts at {@code valueAt}. Runs on {@code loop}; several loops may call
     * concurrently.
     */
    void onEvent(EventExecutor loop, ByteBuf in, int valueAt);
}
