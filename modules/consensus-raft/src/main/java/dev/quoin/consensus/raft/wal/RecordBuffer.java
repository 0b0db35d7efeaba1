package dev.quoin.consensus.raft.wal;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Buffers records for one write. Each record's header has a flag that says whether a sync follows the record. The last
 * record in the buffer therefore stays unfinished until the writer decides whether to sync. Not thread-safe.
 */
final class RecordBuffer {
    /** A batch larger than this is split into several writes, but is still synced only once. */
    static final int WRITE_BYTES = 1 << 20;

    private final CRC32C crc = new CRC32C();
    private ByteBuffer buffer = allocate(64 << 10);
    private ByteBuffer view = view(buffer);
    private int salt;
    private int chain;
    private int epoch;
    private int unfinishedAt = -1;

    /**
     * Positions this buffer after an existing record, so that the next record continues that record's checksum chain.
     * The buffer must be empty.
     */
    void continueFrom(int segmentSalt, int lastCrc, int nextEpoch) {
        salt = segmentSalt;
        chain = lastCrc;
        epoch = nextEpoch;
    }

    boolean isEmpty() {
        return buffer.position() == 0;
    }

    int bytes() {
        return buffer.position();
    }

    /**
     * Starts a record.
     *
     * @return the buffer into which the caller must put the whole body before any other call
     */
    ByteBuffer begin(byte type, int bodyBytes) {
        finish((byte) 0);
        reserve(RecordHeader.BYTES + bodyBytes);
        unfinishedAt = buffer.position();
        buffer.putInt(chain)
                .putInt(bodyBytes)
                .putInt(epoch)
                .put(type)
                .put((byte) 0)
                .putShort((short) 0);
        return buffer;
    }

    /** Returns the checksum of the record before the unfinished one. */
    int chain() {
        return chain;
    }

    /** Returns true if the finished records should be written now. */
    boolean isFull() {
        return unfinishedAt >= WRITE_BYTES;
    }

    /** Returns the finished records, from position to limit. Call {@link #removeFinished} after writing them. */
    ByteBuffer finished() {
        return view.clear().limit(unfinishedAt < 0 ? buffer.position() : unfinishedAt);
    }

    void removeFinished() {
        int from = unfinishedAt < 0 ? buffer.position() : unfinishedAt;
        buffer.flip().position(from);
        buffer.compact();
        unfinishedAt = unfinishedAt < 0 ? -1 : 0;
        if (buffer.position() == 0 && buffer.capacity() > 4 * WRITE_BYTES) {
            buffer = allocate(WRITE_BYTES);
            view = view(buffer);
        }
    }

    /** Finishes the last record and marks whether a sync follows it. Returns false if no record was unfinished. */
    boolean finish(boolean syncFollows) {
        return finish(syncFollows ? RecordHeader.FLAG_SYNC_FOLLOWS : 0);
    }

    /** Starts the next epoch after a successful sync. An epoch consists of the records between two syncs. */
    void nextEpoch() {
        epoch++;
    }

    private boolean finish(byte flags) {
        int at = unfinishedAt;
        if (at < 0) {
            return false;
        }
        buffer.put(at + RecordHeader.FLAGS_AT, flags);
        crc.reset();
        crc.update(view.clear().limit(at + RecordHeader.CHECK_AT).position(at + RecordHeader.LENGTH_AT));
        buffer.putShort(at + RecordHeader.CHECK_AT, RecordHeader.check(crc, salt));
        crc.reset();
        crc.update(view.clear().limit(buffer.position()).position(at));
        chain = (int) crc.getValue();
        buffer.putInt(at + RecordHeader.CRC_AT, chain);
        unfinishedAt = -1;
        return true;
    }

    private void reserve(int bytes) {
        if (buffer.remaining() < bytes) {
            long wanted = Math.max(2L * buffer.capacity(), (long) buffer.position() + bytes);
            if (buffer.position() + (long) bytes > Integer.MAX_VALUE) {
                throw new IllegalArgumentException("record too large: " + bytes + " bytes");
            }
            ByteBuffer larger = allocate((int) Math.min(Integer.MAX_VALUE, wanted));
            larger.put(buffer.flip());
            buffer = larger;
            view = view(larger);
        }
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocateDirect(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static ByteBuffer view(ByteBuffer of) {
        return of.duplicate().order(ByteOrder.LITTLE_ENDIAN);
    }
}
