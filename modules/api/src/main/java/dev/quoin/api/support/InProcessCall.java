package dev.quoin.api.support;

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
        // The handler gets a buffer even if the call is refused, because it checks for cancellation only now and then.
        admit(size);
        return ByteBuffer.allocate(size);
    }

    /**
     * Called before a buffer is allocated for a response. A subclass with a memory budget ends the call and returns
     * false if the buffer does not fit.
     */
    protected boolean admit(int bytes) {
        return true;
    }

    @Override
    public final void send(List<ByteBuffer> parts) {
        int size = parts.stream().mapToInt(ByteBuffer::remaining).sum();
        if (!admit(size)) {
            return;
        }
        ByteBuffer whole = ByteBuffer.allocate(size);
        parts.forEach(part -> whole.put(part.duplicate()));
        send(whole.flip());
    }
}
