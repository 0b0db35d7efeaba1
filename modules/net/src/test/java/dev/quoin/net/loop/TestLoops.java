package dev.quoin.net.loop;

import io.netty.channel.EventLoop;

/** Queues for event loops that a test drives. */
public final class TestLoops {
    private TestLoops() {}

    /** Returns a queue for a loop that has a processor to itself. */
    public static LoopQueue of(EventLoop loop) {
        return new LoopQueue(loop, 1);
    }
}
