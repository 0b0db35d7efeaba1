package dev.quoin.consensus.raft.wal;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads entries from the cache or from disk. Keeps the most recently read segment open. */
final class EntryReader implements AutoCloseable {
    private static final int WINDOW_BYTES = 64 << 10;

    private final Opener opener;
    private final LogIndex index;
    private final EntryExpander expander = new EntryExpander();
    private @Nullable OpenSegment segment;
    private @Nullable DiskFile file;

    /** Opens a segment to be read. */
    @FunctionalInterface
    interface Opener {
        DiskFile open(OpenSegment segment) throws IOException;
    }

    EntryReader(Disk disk, LogIndex index) {
        this(segment -> disk.openForRead(segment.path()), index);
    }

    EntryReader(Opener opener, LogIndex index) {
        this.opener = opener;
        this.index = index;
    }

    /**
     * Reads the entries in {@code [from, end)}, up to a size limit. The first entry is included even if it exceeds the
     * limit.
     */
    synchronized List<Entry> read(long from, long end, long maxBytes) throws IOException, CorruptSegmentException {
        List<Entry> entries = new ArrayList<>((int) Math.min(end - from, 64));
        long left = maxBytes;
        for (long next = from; next < end && (left > 0 || entries.isEmpty()); ) {
            LogIndex.Range range = index.locate(next, end);
            left = range == null ? index.addCached(next, end, left, entries) : addFromDisk(range, next, left, entries);
            next = from + entries.size();
        }
        return entries;
    }

    private long addFromDisk(LogIndex.Range range, long from, long bytesLeft, List<Entry> target)
            throws IOException, CorruptSegmentException {
        LogIndex.Point point = range.from();
        SegmentInput in = new SegmentInput(open(point.segment()), WINDOW_BYTES);
        SegmentScanner scanner = new SegmentScanner(in, point.segment().salt(), point.position(), point.crcBefore());
        for (long next = point.index(); next < range.endIndex(); next++) {
            advanceToEntry(scanner, next);
            if (next >= from) {
                Entry entry = decode(scanner, point.segment(), in);
                bytesLeft -= entry.encodedSize();
                if (bytesLeft < 0 && !target.isEmpty()) {
                    return bytesLeft;
                }
                target.add(entry);
            }
        }
        return bytesLeft;
    }

    private static void advanceToEntry(SegmentScanner scanner, long wanted)
            throws IOException, CorruptSegmentException {
        do {
            if (!scanner.advance()) {
                throw new CorruptSegmentException(
                        scanner.end(), "no valid record where entry " + wanted + " should be");
            }
        } while (!RecordHeader.isEntry(scanner.type()));
        if (scanner.bodyLong(0) != wanted) {
            throw new CorruptSegmentException(
                    scanner.position(), "entry " + scanner.bodyLong(0) + " where " + wanted + " should be");
        }
    }

    private Entry decode(SegmentScanner scanner, OpenSegment source, SegmentInput in)
            throws IOException, CorruptSegmentException {
        EntryType type = RecordHeader.entryType(scanner.type());
        long index = scanner.bodyLong(0);
        if (scanner.type() == RecordHeader.COMPRESSED_ENTRY) {
            return new Entry(scanner.bodyLong(Long.BYTES), index, type, expander.expand(source, in, scanner));
        }
        Seal seal = source.seal();
        byte[] data = scanner.bodyLength() == RecordHeader.ENTRY_PREFIX
                ? Entry.NO_DATA
                : scanner.bodyFrom(RecordHeader.ENTRY_PREFIX);
        if (seal != null && data.length > 0) {
            data = seal.open(index, data);
            if (data == null) {
                throw new CorruptSegmentException(
                        scanner.position(), "the encrypted entry " + index + " failed authentication");
            }
        }
        return new Entry(scanner.bodyLong(Long.BYTES), index, type, data);
    }

    /** Returns the most recently read segment, for error messages. */
    synchronized String location() {
        return segment == null ? "the log" : segment.path().toString();
    }

    synchronized ClusterException damaged(CorruptSegmentException damage) {
        return Recovery.damaged(segment == null ? Path.of("?") : segment.path(), damage);
    }

    /** Closes a segment that is about to be removed, if it is open. */
    synchronized void release(OpenSegment removed) throws IOException {
        if (segment == removed) {
            close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        expander.release();
        DiskFile open = file;
        file = null;
        segment = null;
        if (open != null) {
            open.close();
        }
    }

    private DiskFile open(OpenSegment wanted) throws IOException {
        DiskFile open = file;
        if (open == null || segment != wanted) {
            close();
            open = opener.open(wanted);
            file = open;
            segment = wanted;
        }
        return open;
    }
}
