package dev.quoin.consensus.raft.wal;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates, finds and removes segment files in the log's directory. */
final class SegmentFiles {
    private static final String UNFINISHED = "next.tmp";

    private final Disk disk;
    private final Path directory;
    private final MemberIdentity identity;
    private final LogOptions options;
    private final LogVolume volume;
    private final EntryCompressor compressor = new EntryCompressor();

    SegmentFiles(Disk disk, Path directory, MemberIdentity identity, LogOptions options) {
        this.disk = disk;
        this.directory = directory;
        this.identity = identity;
        this.options = options;
        this.volume = new LogVolume(disk, directory, options);
    }

    Disk disk() {
        return disk;
    }

    Path directory() {
        return directory;
    }

    /** Creates a writer that appends to a segment. */
    TailWriter writer(OpenSegment segment, DiskFile file, RecordBuffer records, long end) {
        return new TailWriter(segment, file, volume, options.growthBytes(), records, compressor, end);
    }

    EntryCompressor compressor() {
        return compressor;
    }

    /**
     * Returns the format of new segments. Encrypted entries are not compressed, because their sizes would leak data.
     */
    int newVersion() {
        if (disk.sealing().isOn()) {
            return SegmentHeader.SEALED_VERSION;
        }
        return compressor.isOn() ? SegmentHeader.COMPRESSED_VERSION : SegmentHeader.VERSION;
    }

    LogVolume volume() {
        return volume;
    }

    MemberIdentity identity() {
        return identity;
    }

    /**
     * Returns the live segments, oldest first. Also deletes the temporary file of an unfinished segment, if there is
     * one.
     */
    List<Segment> find() throws IOException {
        disk.delete(directory.resolve(UNFINISHED));
        return list(disk, directory).stream().filter(Segment::isLive).toList();
    }

    /** Returns all live and obsolete segments, oldest first. */
    static List<Segment> list(Disk disk, Path directory) throws IOException {
        List<Segment> found = new ArrayList<>();
        for (Path path : disk.list(directory)) {
            Segment segment = Segment.parse(path);
            if (segment != null) {
                found.add(segment);
            }
        }
        found.sort((one, other) -> Long.compare(one.sequence(), other.sequence()));
        return found;
    }

    /** Writes the initial records of a segment. */
    interface Content {
        void write(TailWriter segment) throws IOException;
    }

    /**
     * Creates a segment. Its initial records contain everything that a reader needs if the earlier segments are gone.
     * The file is written under a temporary name, and is renamed only after its content is durable. The segment becomes
     * part of the log only after the rename is durable.
     */
    TailWriter create(long sequence, long firstIndex, RecordBuffer records, Content content) throws IOException {
        Sealing sealing = disk.sealing();
        SegmentHeader header = SegmentHeader.create(newVersion(), records.chain(), identity, sequence, firstIndex);
        Segment segment = Segment.named(directory, sequence, firstIndex);
        Path unfinished = directory.resolve(UNFINISHED);
        DiskFile file = begin(unfinished, header, options.growthBytes());
        OpenSegment open = new OpenSegment(segment, header, options.growthBytes());
        records.continueFrom(header.crc(), header.crc(), 0);
        TailWriter tail = writer(open, file, records, SegmentHeader.BYTES);
        if (sealing.isOn()) {
            Seal seal = sealing.create(OpenSegment.ownerOf(identity));
            tail.seal(seal);
            open.sealWith(seal);
        }
        content.write(tail);
        tail.flush(true);
        disk.rename(unfinished, segment.path());
        disk.syncDirectory(directory);
        return tail;
    }

    private DiskFile begin(Path unfinished, SegmentHeader header, int bytes) throws IOException {
        while (true) {
            disk.delete(unfinished);
            DiskFile file = disk.open(unfinished);
            try {
                file.setSize(bytes);
                file.write(ByteBuffer.wrap(header.encode()), 0);
                return file;
            } catch (IOException e) {
                file.close();
                volume.freeSpaceAfter(e);
            }
        }
    }

    /**
     * Marks segments as obsolete, oldest first. After a crash, any of them may reappear as a live segment.
     *
     * @param kept the limit on the total number of segment files; above it, the oldest obsolete segments are deleted
     */
    void retire(List<OpenSegment> segments, int kept) throws IOException {
        for (OpenSegment segment : segments) {
            disk.rename(segment.path(), Segment.retired(segment.path()));
        }
        List<Segment> all = list(disk, directory);
        int excess = all.size() - kept;
        for (Segment old : all) {
            if (excess-- > 0 && !old.isLive()) {
                disk.delete(old.path());
            }
        }
        disk.syncDirectory(directory);
    }
}
