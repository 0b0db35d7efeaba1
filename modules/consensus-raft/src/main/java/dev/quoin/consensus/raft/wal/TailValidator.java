package dev.quoin.consensus.raft.wal;

import java.io.IOException;

/**
 * Decides whether the bytes after the last valid record of the newest segment are a torn tail or corruption. A crash
 * tears only unsynced writes: each of their sectors either is on disk or still contains zeros. Any other content means
 * that synced data is corrupt. Such corruption must not be repaired by truncation.
 *
 * <p>Either of these findings proves corruption:
 *
 * <ul>
 *   <li>A record of a later epoch follows the invalid bytes. An epoch ends with a successful sync, so the invalid bytes
 *       had been synced.
 *   <li>A record fails its checksum although none of its sectors is missing.
 * </ul>
 */
final class TailValidator {
    /** The unit that disks write atomically. */
    private static final int SECTOR = 512;

    /** An epoch this far ahead of the current one is treated as random bytes. */
    private static final int MAX_EPOCHS_AHEAD = 1 << 20;

    private final SegmentInput in;
    private final int salt;
    private final long offset;
    private final int epoch;

    /**
     * Creates a validator for the bytes from {@code offset} on.
     *
     * @param epoch the epoch that a record at the offset would have
     */
    private TailValidator(SegmentInput in, int salt, long offset, int epoch) {
        this.in = in;
        this.salt = salt;
        this.offset = offset;
        this.epoch = epoch;
    }

    /**
     * Returns the end offset of the torn data that follows the last valid record. If there is no torn data, returns the
     * end offset of the last valid record.
     *
     * @param scanner positioned at the last valid record
     */
    static long endOfTorn(SegmentInput in, int salt, SegmentScanner scanner)
            throws IOException, CorruptSegmentException {
        int epoch = scanner.syncFollows() ? scanner.epoch() + 1 : scanner.epoch();
        return new TailValidator(in, salt, scanner.end(), epoch).validate();
    }

    private long validate() throws IOException, CorruptSegmentException {
        if (allZero(offset, in.size())) {
            return offset;
        }
        long nonZeroEnd = lastNonZero() + 1;
        refuseIfLaterEpochFollows(nonZeroEnd);
        refuseUnlessSectorIsMissing();
        return nonZeroEnd;
    }

    private void refuseIfLaterEpochFollows(long nonZeroEnd) throws IOException, CorruptSegmentException {
        for (long at = offset; at + RecordHeader.BYTES <= nonZeroEnd; at++) {
            int in0 = in.load(at, RecordHeader.BYTES);
            int ahead = in.bytes().getInt(in0 + RecordHeader.EPOCH_AT) - epoch;
            byte type = in.bytes().get(in0 + RecordHeader.TYPE_AT);
            byte flags = in.bytes().get(in0 + RecordHeader.FLAGS_AT);
            boolean plausible = ahead > 0
                    && ahead < MAX_EPOCHS_AHEAD
                    && RecordHeader.isKnown(type)
                    && (flags | RecordHeader.FLAG_SYNC_FOLLOWS) == RecordHeader.FLAG_SYNC_FOLLOWS;
            if (plausible && in.isHeaderValid(at, salt)) {
                throw new CorruptSegmentException(
                        offset, "no valid record, but one that was synced later follows at offset " + at);
            }
        }
    }

    private void refuseUnlessSectorIsMissing() throws IOException, CorruptSegmentException {
        long headerEnd = offset + RecordHeader.BYTES;
        if (headerEnd > in.size()) {
            throw new CorruptSegmentException(offset, "the file ends within a record");
        }
        if (allZero(offset, headerEnd)) {
            return;
        }
        if (!in.isHeaderValid(offset, salt)) {
            if (!missesSector(headerEnd)) {
                throw new CorruptSegmentException(offset, "a record header does not match its checksum");
            }
            return;
        }
        long length = in.bytes().getInt(in.load(offset, RecordHeader.BYTES) + RecordHeader.LENGTH_AT);
        if (length < 0 || headerEnd + length > in.size()) {
            throw new CorruptSegmentException(offset, "the file ends within a record");
        }
        if (!missesSector(headerEnd + length)) {
            throw new CorruptSegmentException(offset, "a record does not match its checksum");
        }
    }

    /**
     * Splits the range from {@code offset} to {@code end} at sector boundaries, and returns true if any piece is all
     * zeros.
     */
    private boolean missesSector(long end) throws IOException {
        for (long at = offset; at < end; ) {
            long next = Math.min(end, (at / SECTOR + 1) * SECTOR);
            if (allZero(at, next)) {
                return true;
            }
            at = next;
        }
        return false;
    }

    private boolean allZero(long from, long end) throws IOException {
        return in.skipZeros(from, end) == end;
    }

    private long lastNonZero() throws IOException {
        long last = offset;
        for (long at = offset; at < in.size(); ) {
            long nonZero = in.skipZeros(at, in.size());
            if (nonZero == in.size()) {
                break;
            }
            last = nonZero;
            at = nonZero + 1;
        }
        return last;
    }
}
