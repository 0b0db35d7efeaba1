package dev.quoin.api.internal;

import dev.quoin.api.transport.Call;
import java.nio.ByteBuffer;
import java.util.List;

/** The base class of calls whose responses stay in this process. Each response is one buffer on the heap. */
public abstract class InProcessCall implements Call {
    private final String method;

    /** Creates a call of the method with the given full name. */
    protected InProcessCall(String method) {
        this.method = method;
    }

    @Override
    public final String method() {
        return method;
    }

    @Override
    public long deadlineNanos() {
        return Long.MAX_VALUE;
    }

    @Override
    public ByteBuffer allocate(int size) {
        return ByteBuffer.allocate(size);
    }

    @Override
    public final void send(List<ByteBuffer> parts) {
        ByteBuffer whole = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(part -> whole.put(part.duplicate()));
        send(whole.flip());
    }
}
