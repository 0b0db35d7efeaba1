package dev.quoin.net.loop;

/** Buffered output that is flushed after a batch of work. */
public interface Flushable {
    /** Flushes the buffered output. Called on the event loop. */
    void flush();
}
