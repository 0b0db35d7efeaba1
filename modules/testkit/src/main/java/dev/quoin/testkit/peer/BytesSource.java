package dev.quoin.testkit.peer;

import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.concurrent.CompletableFuture;

/** A channel over bytes in memory. */
final class BytesSource implements ReadableByteChannel {
    private final ByteBuffer content;

    /** A transport may close the source after it has reported the outcome. */
    final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    BytesSource(byte[] content) {
        this.content = ByteBuffer.wrap(content);
    }

    @Override
    public int read(ByteBuffer target) {
        if (!content.hasRemaining()) {
            return -1;
        }
        int some = Math.min(content.remaining(), target.remaining());
        target.put(content.slice(content.position(), some));
        content.position(content.position() + some);
        return some;
    }

    @Override
    public boolean isOpen() {
        return !closed.isDone();
    }

    @Override
    public void close() {
        closed.complete(true);
    }
}
