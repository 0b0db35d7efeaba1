package dev.quoin.consensus.raft.wal;

import static dev.quoin.consensus.raft.wal.Logs.DIRECTORY;
import static dev.quoin.consensus.raft.wal.Logs.IDENTITY;
import static dev.quoin.consensus.raft.wal.Logs.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.testkit.host.SimDisk;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a log on a full volume deletes obsolete segments, then waits for space, and loses nothing. */
class FullVolumeTest {
    /** Options that keep many obsolete segments while space allows. */
    private static final LogOptions KEEPS = new LogOptions(4096, 1024, 200, 50);

    private static final int ENTRIES = 400;
    private static final long CAPACITY = 24 << 10;

    private final SimDisk disk = Logs.disk(1);

    @Test
    void anyWriteWaitsForFreeSpace() {
        int[] waits = new int[1];
        disk.setCapacity(CAPACITY);
        disk.whenFull(() -> {
            waits[0]++;
            disk.setCapacity(CAPACITY + waits[0] * 300L);
        });
        LogStore log = LogStore.open(disk, DIRECTORY, IDENTITY, KEEPS);
        append(log, 1, ENTRIES);
        log.close();
        assertThat(waits[0]).isGreaterThan(10);
        LogStore again = LogStore.open(disk, DIRECTORY, IDENTITY, KEEPS);
        assertThat(again.lastIndex()).isEqualTo(ENTRIES);
        assertThat(again.entries(1, ENTRIES + 1, Long.MAX_VALUE)).hasSize(ENTRIES);
    }

    @Test
    void deletesObsoleteSegmentsIfVolumeIsFull() {
        LogStore log = LogStore.open(disk, DIRECTORY, IDENTITY, KEEPS);
        append(log, 1, ENTRIES);
        log.compact(ENTRIES - 1, ConfState.EMPTY);
        assertThat(retired()).isNotEmpty();
        disk.setCapacity(disk.used() + 100);
        disk.whenFull(() -> {});
        append(log, ENTRIES + 1, ENTRIES / 2);
        assertThat(retired()).isEmpty();
        assertThat(log.lastIndex()).isEqualTo(ENTRIES + ENTRIES / 2);
    }

    private static void append(LogStore log, int from, int count) {
        for (int i = from; i < from + count; i++) {
            log.append(List.of(entry(1, i, "some bytes of a command " + i)), new HardState(1, 1, i - 1));
            log.flush(true);
        }
    }

    private List<Path> retired() {
        return Logs.segments(disk).stream()
                .filter(path -> path.toString().endsWith("old"))
                .toList();
    }
}
