package dev.quoin.consensus.raft.wal;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps a set of segments open, so that they stay readable even if the log's owner deletes them. */
final class HeldFiles {
    private final Map<Long, DiskFile> bySequence = new HashMap<>();

    /**
     * Opens the segments.
     *
     * @throws IOException if one no longer exists; all are then closed
     */
    HeldFiles(Disk disk, List<Segment> segments) throws IOException {
        try {
            for (Segment segment : segments) {
                bySequence.put(segment.sequence(), disk.openForRead(segment.path()));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Returns a view of an open segment; closing it leaves the segment open. */
    DiskFile view(long sequence) {
        DiskFile held = bySequence.get(sequence);
        if (held == null) {
            throw new IllegalArgumentException("segment " + sequence + " is not held");
        }
        return new View(held);
    }

    void close() throws IOException {
        for (DiskFile file : bySequence.values()) {
            file.close();
        }
    }

    /** A read-only view of a held file. */
    private record View(DiskFile held) implements DiskFile {
        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return held.read(target, position);
        }

        @Override
        public long size() throws IOException {
            return held.size();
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
        public void close() {
            // The file stays open for later reads.
        }
    }
}
