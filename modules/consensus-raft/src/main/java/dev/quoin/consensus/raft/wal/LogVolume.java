package dev.quoin.consensus.raft.wal;

import dev.quoin.api.host.Disk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Handles low free space on the log's volume. When space is low, segments are smaller, so that compaction frees space
 * sooner. When the volume is full, obsolete segments are deleted and the failed write is retried. Owned by the writer
 * thread.
 */
final class LogVolume {
    /** Space counts as low if the free space is less than the size of this many full segments. */
    private static final int MIN_FREE_SEGMENTS = 4;

    private static final int LOW_SPACE_DIVISOR = 32;

    private final Disk disk;
    private final Path directory;
    private final LogOptions options;
    private boolean lowOnSpace;

    LogVolume(Disk disk, Path directory, LogOptions options) {
        this.disk = disk;
        this.directory = directory;
        this.options = options;
    }

    /** Checks the free space. Called when the log grows and when it could shrink. */
    void checkFreeSpace() {
        lowOnSpace = disk.room(directory) < MIN_FREE_SEGMENTS * options.segmentBytes();
    }

    /** Returns the size at which a segment is closed. */
    long segmentBytes() {
        return lowOnSpace ? options.segmentBytes() / LOW_SPACE_DIVISOR : options.segmentBytes();
    }

    /** Returns the number of files above which obsolete segments are deleted. */
    int keptFiles() {
        return lowOnSpace && !options.keepsAll() ? 0 : options.keptFiles();
    }

    /**
     * Waits and frees space after a failed write. Returns when the write should be retried.
     *
     * @throws IOException the given failure, if it was not caused by a full volume
     */
    void freeSpaceAfter(IOException failure) throws IOException {
        if (!disk.awaitRoom(directory, failure)) {
            throw failure;
        }
        for (Segment segment : SegmentFiles.list(disk, directory)) {
            if (!segment.isLive() && !options.keepsAll()) {
                disk.delete(segment.path());
            }
        }
    }
}
