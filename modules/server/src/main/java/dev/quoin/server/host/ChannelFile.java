package dev.quoin.server.host;

import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** A file backed by a channel. */
final class ChannelFile implements DiskFile {
    /**
     * The zeros for one write. Linux sizes a page cache folio by the write that creates it, and each later write
     * dirties its whole folio. Large writes of zeros would therefore multiply the kernel's work for every small append.
     */
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(16 << 10).asReadOnlyBuffer();

    private final FileChannel channel;
    private final boolean durable;

    /** Wraps a channel. If {@code durable} is false, {@link #sync} does nothing. */
    ChannelFile(FileChannel channel, boolean durable) {
        this.channel = channel;
        this.durable = durable;
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        for (long at = position; source.hasRemaining(); ) {
            at += channel.write(source, at);
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        int done = 0;
        while (target.hasRemaining()) {
            int part = channel.read(target, position + done);
            if (part < 0) {
                break;
            }
            done += part;
        }
        return done;
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    /**
     * Sets the file size. A file is extended by writing zeros, so that its blocks are allocated. A later write to those
     * blocks can then be synced without updating file system metadata.
     */
    @Override
    public void setSize(long size) throws IOException {
        long at = channel.size();
        if (size < at) {
            channel.truncate(size);
        }
        ByteBuffer zeros = ZEROS.duplicate();
        while (at < size) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), size - at));
            int length = zeros.remaining();
            write(zeros, at);
            at += length;
        }
    }

    @Override
    public void sync() throws IOException {
        if (durable) {
            channel.force(false);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
