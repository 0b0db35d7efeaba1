package dev.quoin.tests.robustness;

import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Simulates a torn write at the end of a node's newest log segment. A crash loses sectors that were not synced. Because
 * segments are preallocated, the lost sectors then contain zeros.
 */
final class TornTail {

    /** The unit that a disk writes atomically. */
    private static final int SECTOR = 512;

    private static final int SEGMENT_HEADER = 64;
    private static final int RECORD_HEADER = 16;

    private static final Pattern SEGMENT = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.(log|wal)");
    private static final Pattern REPAIRED = Pattern.compile("repaired");

    private final Path segment;
    private final long end;

    private TornTail(Path segment, long end) {
        this.segment = segment;
        this.end = end;
    }

    static TornTail of(NodeSpec spec) throws IOException {
        try (Stream<Path> files = Files.list(spec.dataDir().resolve("member/wal"))) {
            Path newest = files.filter(file ->
                            SEGMENT.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .reduce((older, newer) -> newer)
                    .orElseThrow();
            return new TornTail(newest, endOfData(newest));
        }
    }

    /** Returns the log line that reports a repaired tail, if any. */
    static Optional<String> repairs(Node node) {
        return node.log().soFar().stream()
                .filter(line -> REPAIRED.matcher(line).find())
                .findFirst();
    }

    /**
     * Zeroes the segment from a random sector to the end of its data. That sector is chosen among the sectors that were
     * written after {@code earlier} was recorded.
     *
     * @return the number of bytes lost
     */
    long tear(TornTail earlier, Random random) throws IOException {
        if (!segment.equals(earlier.segment)) {
            throw new IllegalStateException("a new segment was begun in between: " + segment);
        }
        Set<Long> silent = recordEnds();
        long[] sectors = LongStream.rangeClosed(earlier.end / SECTOR + 1, (end - 1) / SECTOR)
                .map(sector -> sector * SECTOR)
                .filter(start -> !silent.contains(start))
                .toArray();
        long from = sectors[random.nextInt(sectors.length)];
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate((int) (end - from)), from);
            file.force(true);
        }
        return end - from;
    }

    /**
     * Returns the offsets at which records end, if the segment is in Quoin's format. A tear at such an offset would
     * look like a cleanly closed log.
     */
    private Set<Long> recordEnds() throws IOException {
        Set<Long> ends = new HashSet<>();
        if (segment.toString().endsWith(".log")) {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment)).order(ByteOrder.LITTLE_ENDIAN);
            int at = SEGMENT_HEADER;
            while (at < end) {
                at += RECORD_HEADER + bytes.getInt(at + Integer.BYTES);
                ends.add((long) at);
            }
        }
        return ends;
    }

    Path segment() {
        return segment;
    }

    /** Returns the offset after the last nonzero byte. */
    private static long endOfData(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }
}
