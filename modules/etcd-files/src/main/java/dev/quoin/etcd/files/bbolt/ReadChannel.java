package dev.quoin.etcd.files.bbolt;

import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A read-only file in the operating system's file system. Any thread may read from it. */
record ReadChannel(FileChannel channel) implements DiskFile {
    static ReadChannel open(Path path) throws IOException {
        return new ReadChannel(FileChannel.open(path, StandardOpenOption.READ));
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

    @Override
    public void write(ByteBuffer source, long position) {
        throw new UnsupportedOperationException("opened for reading");
    }

    @Override
    public void setSize(long size) {
        throw new UnsupportedOperationException("opened for reading");
    }

    @Override
    public void sync() {
        throw new UnsupportedOperationException("opened for reading");
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
