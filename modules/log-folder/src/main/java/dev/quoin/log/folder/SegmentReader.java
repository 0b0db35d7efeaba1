package dev.quoin.log.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Reads the records of one segment sequentially. */
final class SegmentReader implements AutoCloseable {
    private final FileChannel file;
    private long next;
    private long at;

    SegmentReader(FileChannel file, long first) {
        this.file = file;
        this.next = first;
    }

    /** Returns the position of the next record. */
    long next() {
        return next;
    }

    boolean isAtEnd() throws IOException {
        return at >= file.size();
    }

    void skip() throws IOException {
        at += Integer.BYTES + length();
        next++;
    }

    int length() throws IOException {
        return read(Integer.BYTES, at).getInt();
    }

    byte[] read() throws IOException {
        int length = length();
        byte[] record = read(length, at + Integer.BYTES).array();
        at += Integer.BYTES + length;
        next++;
        return record;
    }

    private ByteBuffer read(int length, long from) throws IOException {
        if (length < 0 || from + length > file.size()) {
            throw new IOException("the record at position " + next + " is damaged");
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, from + bytes.position()) < 0) {
                throw new IOException("the record at position " + next + " is truncated");
            }
        }
        return bytes.flip();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
