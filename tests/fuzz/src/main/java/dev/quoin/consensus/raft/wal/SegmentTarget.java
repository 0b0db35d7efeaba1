package dev.quoin.consensus.raft.wal;

import static dev.quoin.tests.fuzz.Oracle.require;
import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.tests.fuzz.Disks;
import dev.quoin.tests.fuzz.Inputs;
import dev.quoin.tests.fuzz.Target;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Opens a log whose segments are the parts of the input. If recovery succeeds, the read-only view must have found the
 * same entries and no damage, and a second recovery must find the same log.
 */
public final class SegmentTarget implements Target {
    private static final MemberIdentity IDENTITY = new MemberIdentity(1, 2);
    private static final LogOptions OPTIONS = new LogOptions(384, 64, 0, 8);
    private static final int MAX_SEGMENTS = 6;
    private static final int PREVIOUS_CRC_AT = 12;
    private static final int SEQUENCE_AT = 32;
    private static final int FIRST_INDEX_AT = 40;
    private static final int HEADER_CRC_AT = 60;

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        SimDisk disk = Disks.empty();
        try (LogStore log = LogStore.open(disk, Disks.DIRECTORY, IDENTITY, OPTIONS)) {
            for (long index : new long[] {1, 2, 3, 2, 3, 4, 21}) {
                if (index == 4) {
                    log.compact(2, ConfState.ofVoters(2, 3));
                } else if (index == 21) {
                    log.install(new Snapshot(20, 5, ConfState.ofVoters(2), Entry.NO_DATA));
                }
                long term = seeds.size() + 1L;
                Entry entry = new Entry(term, index, EntryType.ofCode((int) index % 3), Inputs.bytes("data"));
                log.append(List.of(entry), new HardState(term, 2, 1));
                log.flush(true);
                List<byte[]> files = disk.list(Disks.DIRECTORY).stream()
                        .sorted()
                        .map(disk::content)
                        .toList();
                seeds.add(Inputs.prefixed(Inputs.REPAIR, Inputs.join(files)));
            }
        }
        seeds.add(compressedSeed());
        return seeds;
    }

    private static byte[] compressedSeed() throws IOException {
        SimDisk disk = Disks.empty();
        try (LogStore log = LogStore.open(disk, Disks.DIRECTORY, IDENTITY, OPTIONS)) {
            log.compress();
            for (long index : new long[] {1, 2, 3, 3, 4}) {
                log.append(List.of(new Entry(1, index, EntryType.NORMAL, Inputs.bytes("data".repeat(130)))), null);
                log.flush(true);
            }
        }
        List<byte[]> files =
                disk.list(Disks.DIRECTORY).stream().sorted().map(disk::content).toList();
        return Inputs.prefixed(Inputs.REPAIR, Inputs.join(files));
    }

    @Override
    public void run(byte[] input) throws IOException {
        SimDisk disk = Disks.empty();
        int chain = 0;
        for (byte[] file : Inputs.split(Inputs.rest(input), MAX_SEGMENTS)) {
            ByteBuffer header = Inputs.littleEndian(Arrays.copyOf(file, SegmentHeader.BYTES));
            if (Inputs.repairs(input) && file.length >= SegmentHeader.BYTES) {
                chain = repair(file, chain);
            }
            Segment name = Segment.named(Disks.DIRECTORY, header.getLong(SEQUENCE_AT), header.getLong(FIRST_INDEX_AT));
            Disks.write(disk, name.path(), file);
        }
        Set<String> viewed = view(disk);
        List<String> recovered;
        try {
            recovered = recover(disk);
        } catch (ClusterException e) {
            requireEqual(ClusterException.Reason.CORRUPT, e.reason(), "the reason for " + e.getMessage());
            return;
        }
        require(viewed.containsAll(recovered), "the read-only view shows all that recovery finds");
        requireEqual(recovered, recover(disk), "the log after a second recovery");
    }

    /** Recomputes the checksums of a segment, and returns the last one. */
    private static int repair(byte[] file, int previous) {
        ByteBuffer bytes = Inputs.littleEndian(file).putInt(PREVIOUS_CRC_AT, previous);
        int salt = Inputs.crc32c(file, 0, HEADER_CRC_AT);
        bytes.putInt(HEADER_CRC_AT, salt);
        int chain = salt;
        int at = SegmentHeader.BYTES;
        while (at + RecordHeader.BYTES <= file.length && file[at + RecordHeader.TYPE_AT] != 0) {
            CRC32C check = new CRC32C();
            check.update(file, at + RecordHeader.LENGTH_AT, RecordHeader.CHECK_AT - RecordHeader.LENGTH_AT);
            bytes.putShort(at + RecordHeader.CHECK_AT, RecordHeader.check(check, salt));
            int length = bytes.getInt(at + RecordHeader.LENGTH_AT);
            if (length < 0 || length > file.length - at - RecordHeader.BYTES) {
                break;
            }
            bytes.putInt(at, chain);
            chain = Inputs.crc32c(file, at, RecordHeader.BYTES + length);
            bytes.putInt(at, chain);
            at += RecordHeader.BYTES + length;
        }
        return chain;
    }

    /** Returns the hard state and entries, or nothing if the view finds damage. */
    private static Set<String> view(SimDisk disk) {
        Set<String> found = new HashSet<>();
        try (ReadOnlyLog log = ReadOnlyLog.open(disk, Disks.DIRECTORY, entry -> List.of())) {
            found.add(new HardState(log.term(), log.vote(), log.commitIndex()).toString());
            log.forEach(entry -> found.add(text(entry.index(), entry.term(), entry.data())));
            return log.damage().isPresent() ? Set.of() : found;
        } catch (ClusterException e) {
            return Set.of();
        }
    }

    private static List<String> recover(SimDisk disk) {
        try (LogStore log = LogStore.open(disk, Disks.DIRECTORY, IDENTITY, OPTIONS)) {
            require(log.firstIndex() > 0 && log.lastIndex() >= log.firstIndex() - 1, "the log has a valid range");
            List<String> found = new ArrayList<>(List.of(log.hardState().toString()));
            if (log.lastIndex() >= log.firstIndex()) {
                for (Entry entry :
                        Objects.requireNonNull(log.entries(log.firstIndex(), log.lastIndex() + 1, Long.MAX_VALUE))) {
                    requireEqual(entry.term(), log.term(entry.index()), "the term in the index");
                    found.add(text(entry.index(), entry.term(), entry.data()));
                }
            }
            return found;
        }
    }

    private static String text(long index, long term, byte[] data) {
        return index + "/" + term + "/" + Inputs.hex(data);
    }

    /** Allows for the fixed read buffers of each segment. */
    @Override
    public long fixedAllocation() {
        return 32 << 20;
    }
}
