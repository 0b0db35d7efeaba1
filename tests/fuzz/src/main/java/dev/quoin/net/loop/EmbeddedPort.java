package dev.quoin.net.loop;

import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import dev.quoin.net.protocol.Connection;
import dev.quoin.net.protocol.ConnectionProtocol;
import dev.quoin.tests.fuzz.Inputs;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.TimeUnit;

/** Serves one connection on an embedded channel, without a socket. In this package to create the loop's queue. */
public final class EmbeddedPort {
    private static final int MAX_READS = 16;

    private EmbeddedPort() {}

    /** Delivers each part of the input as one read, and returns the output. Every buffer must have been released. */
    public static byte[] serve(ConnectionProtocol protocol, byte[] preface, byte[] input) {
        UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false, true);
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.config().setAllocator(buffers);
        Connection connection = new Connection(channel, new LoopQueue(channel.eventLoop(), 1), () -> {});
        protocol.install(connection, Unpooled.wrappedBuffer(preface));
        for (byte[] read : Inputs.split(input, MAX_READS)) {
            if (channel.isOpen() && channel.config().isAutoRead() && read.length > 0) {
                channel.writeInbound(buffers.heapBuffer(read.length).writeBytes(read));
            }
            // A throttled connection resumes reading after a pause.
            channel.advanceTimeBy(100, TimeUnit.MILLISECONDS);
            channel.runPendingTasks();
        }
        channel.close();
        channel.runPendingTasks();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        for (ByteBuf written; (written = channel.readOutbound()) != null; written.release()) {
            output.writeBytes(ByteBufUtil.getBytes(written));
        }
        channel.finishAndReleaseAll();
        protocol.close();
        requireEqual(0L, buffers.metric().usedHeapMemory() + buffers.metric().usedDirectMemory(), "leaked bytes");
        return output.toByteArray();
    }
}
