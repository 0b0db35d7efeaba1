package dev.quoin.backup.upload;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.host.Clock;
import dev.quoin.backup.CommandCursor;
import dev.quoin.backup.Segment;
import dev.quoin.core.apply.CommandTap;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A ring of the most recently applied commands. The apply thread appends, and overwrites the oldest records without
 * regard for the uploader. Positions count bytes since startup.
 *
 * <p>The ring is off the heap. Keeping references to the commands would avoid one copy, but the garbage collector would
 * then copy each command several times and promote it to the old generation.
 *
 * <p>A reader holds the lock for one slice at a time, and never during I/O.
 */
public final class CommandBuffer implements CommandTap, AutoCloseable {
    private static final int SLICE_BYTES = 256 << 10;

    private final Clock clock;
    private final Arena arena = Arena.ofShared();
    private final MemorySegment ring;
    private final byte[] header = new byte[CommandCursor.HEADER_BYTES];
    private final ByteBuffer headerFields = ByteBuffer.wrap(header);

    @GuardedBy("this")
    private long start;

    @GuardedBy("this")
    private long last;

    @GuardedBy("this")
    private long end;

    @GuardedBy("this")
    private String lossReason = "the member restarted";

    @GuardedBy("this")
    private boolean closed;

    private volatile Runnable beforeClose = () -> {};

    /** The command that precedes position 0, or null if it is unknown. */
    @GuardedBy("this")
    private @Nullable CommandId beforeStartup;

    /** Identifies a command by its log index and its {@link CommandCursor#digest}. */
    record CommandId(long index, long digest) {}

    /** Allocates the ring. */
    public CommandBuffer(Clock clock, long bytes) {
        this.clock = clock;
        this.ring = arena.allocate(bytes);
    }

    @Override
    public synchronized void applied(long index, byte[] command, long revision) {
        long size = (long) header.length + command.length;
        if (closed || size > ring.byteSize()) {
            clear("a request was larger than the buffer");
            return;
        }
        while (end + size - start > ring.byteSize()) {
            start += recordSize(start);
            lossReason = "the buffer overflowed";
        }
        CommandCursor.header(headerFields, command.length, index, revision, clock.wallMillis());
        last = end;
        append(header);
        append(command);
    }

    @Override
    public synchronized void stateReplaced() {
        clear("the member received a snapshot, or raised its revision");
    }

    /** Skips a position, so that even a reader that had read everything notices the gap. */
    @GuardedBy("this")
    private void clear(String reason) {
        end++;
        start = end;
        last = end;
        lossReason = reason;
    }

    @GuardedBy("this")
    private void append(byte[] bytes) {
        long offset = end % ring.byteSize();
        int first = (int) Math.min(bytes.length, ring.byteSize() - offset);
        MemorySegment.copy(bytes, 0, ring, ValueLayout.JAVA_BYTE, offset, first);
        if (first < bytes.length) {
            MemorySegment.copy(bytes, first, ring, ValueLayout.JAVA_BYTE, 0, bytes.length - first);
        }
        end += bytes.length;
    }

    /** Copies bytes out of the ring. Returns false if they have been overwritten. */
    private synchronized boolean copy(long position, byte[] target, int at, int length) {
        if (position < start) {
            return false;
        }
        long offset = position % ring.byteSize();
        int first = (int) Math.min(length, ring.byteSize() - offset);
        MemorySegment.copy(ring, ValueLayout.JAVA_BYTE, offset, target, at, first);
        if (first < length) {
            MemorySegment.copy(ring, ValueLayout.JAVA_BYTE, 0, target, at + first, length - first);
        }
        return true;
    }

    private int recordSize(long position) {
        copy(position, header, 0, Integer.BYTES);
        return header.length + headerFields.getInt(0);
    }

    /** Returns the position of the newest record, or the end if there is none. */
    synchronized long last() {
        return last;
    }

    synchronized long end() {
        return end;
    }

    private synchronized long start() {
        return start;
    }

    /** Sets the last command that the member applied before it started. */
    synchronized void startAfter(CommandId command) {
        if (end == 0) {
            beforeStartup = command;
        }
    }

    /** Returns the last command before startup if it directly precedes a position, and otherwise null. */
    synchronized @Nullable CommandId before(long position) {
        return position == 0 ? beforeStartup : null;
    }

    /** Returns the last applied command, or null if it is unknown. */
    @Nullable
    CommandId lastCommand() {
        long position = last();
        ByteBuffer record = read(position, 0);
        if (record == null) {
            return null;
        }
        CommandCursor cursor = new CommandCursor(record);
        return cursor.next() ? new CommandId(cursor.point().index(), cursor.digest()) : before(position);
    }

    /** Returns why the commands before the oldest record are not in the buffer. */
    synchronized String lossReason() {
        return lossReason;
    }

    /**
     * Copies records from a position on. The last record may be incomplete, but the first is not.
     *
     * @return null if the records have been overwritten
     */
    @Nullable
    ByteBuffer read(long position, int maxBytes) {
        int length;
        synchronized (this) {
            if (position < start) {
                return null;
            }
            length = position == end ? 0 : (int) Math.min(end - position, Math.max(maxBytes, recordSize(position)));
        }
        byte[] records = new byte[length];
        for (int at = 0; at < length; at += SLICE_BYTES) {
            if (!copy(position + at, records, at, Math.min(SLICE_BYTES, length - at))) {
                return null;
            }
        }
        return ByteBuffer.wrap(records);
    }

    /**
     * The result of a search for a command.
     *
     * @param position the position after the command, or -1 if the buffer does not have it
     * @param lost true if the command would be older than all records
     */
    record Found(long position, boolean lost) {}

    /** Looks for the last command of a segment. */
    Found find(Segment segment) {
        long wanted = segment.end().index();
        long position = start();
        CommandId before = before(position);
        if (new CommandId(wanted, segment.digest()).equals(before)) {
            return new Found(position, false);
        }
        boolean lost = before == null || before.index() > wanted;
        while (true) {
            ByteBuffer records = read(position, SLICE_BYTES);
            if (records == null) {
                // The apply thread has overtaken this search, which is faster once it has started again.
                position = start();
                lost = true;
                continue;
            }
            CommandCursor cursor = new CommandCursor(records);
            while (cursor.next()) {
                long index = cursor.point().index();
                if (index >= wanted) {
                    boolean same = index == wanted && cursor.digest() == segment.digest();
                    return new Found(same ? position + cursor.end() : -1, lost && index > wanted);
                }
                lost = false;
            }
            if (cursor.end() == 0) {
                return new Found(-1, lost);
            }
            position += cursor.end();
        }
    }

    /** Sets a task that runs after the last command was applied, while the buffer is still readable. */
    void beforeClose(Runnable task) {
        beforeClose = task;
    }

    @Override
    public void close() {
        try {
            beforeClose.run();
        } finally {
            release();
        }
    }

    private synchronized void release() {
        if (!closed) {
            closed = true;
            clear("the member stopped");
            arena.close();
        }
    }
}
