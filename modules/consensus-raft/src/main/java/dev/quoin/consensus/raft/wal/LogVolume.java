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
    /** Space is low if fewer than this many full segments fit. */
    private static final int PLENTY = 4;

    private static final int SMALLER = 32;

    private final Disk disk;
    private final Path directory;
    private final LogOptions options;
    private boolean tight;

    LogVolume(Disk disk, Path directory, LogOptions options) {
        this.disk = disk;
        this.directory = directory;
        this.options = options;
    }

    /** Checks the free space. Called when the log grows and when it could shrink. */
    void look() {
        tight = disk.room(directory) < PLENTY * options.segmentBytes();
    }

    /** Returns the size at which a segment is closed. */
    long segmentBytes() {
        return tight ? options.segmentBytes() / SMALLER : options.segmentBytes();
    }

    /** Returns the number of files above which obsolete segments are deleted. */
    int keptFiles() {
        return tight && !options.keepsAll() ? 0 : options.keptFiles();
    }

    /**
     * Waits and frees space after a failed write. Returns when the write should be retried.
     *
     * @throws IOException the given failure, if it was not caused by a full volume
     */
    void makeRoom(IOException failure) throws IOException {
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
