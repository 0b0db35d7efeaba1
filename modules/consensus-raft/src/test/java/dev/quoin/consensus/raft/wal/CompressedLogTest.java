package dev.quoin.consensus.raft.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.testkit.host.SimSealing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests log format 3 with versions of one large object. {@link LogCrashTest} covers crashes. */
class CompressedLogTest {
    private static final LogOptions UNCACHED = new LogOptions(64 << 20, 1 << 20, 0, 5);
    private static final int VALUE_BYTES = 20_000;
    private static final int VERSION_AT = 8;

    private final SplittableRandom random = new SplittableRandom(1);
    private final SimDisk disk = Logs.disk(1);
    private final byte[] value = new byte[VALUE_BYTES];
    private final List<Entry> written = new ArrayList<>();

    @Test
    void keepsFirstFormatUntilCompressionIsAllowed() {
        try (LogStore log = open()) {
            append(log, 300);
        }
        assertThat(versions()).containsExactly(1);
    }

    @Test
    void readsAnyEntryOfSeveralStreamsAfterReopening() {
        try (LogStore log = open()) {
            log.compress();
            append(log, 1500);
            assertThat(log.bytes()).isLessThan(7L << 20);
        }
        assertThat(versions()).containsExactly(1, 3);
        try (LogStore log = open()) {
            log.compress();
            append(log, 10);
            assertSame(log.entries(1, written.size() + 1, Long.MAX_VALUE), written);
            for (int i = 0; i < 30; i++) {
                int index = 1 + random.nextInt(written.size());
                assertSame(log.entries(index, written.size() + 1, 1), written.subList(index - 1, index));
            }
        }
    }

    @Test
    void readsEntriesThatDependOnOverriddenOnes() {
        try (LogStore log = open()) {
            log.compress();
            append(log, 300);
            written.subList(250, 300).clear();
            append(log, 10);
            assertSame(log.entries(240, 261, Long.MAX_VALUE), written.subList(239, 260));
        }
    }

    @Test
    void reportsDamageEarlierInStream() throws IOException {
        try (LogStore log = open()) {
            log.compress();
            append(log, 600);
            Path tail = Logs.segments(disk).getLast();
            try (var file = disk.open(tail)) {
                file.write(ByteBuffer.wrap(new byte[] {(byte) ~disk.content(tail)[5000]}), 5000);
            }
            assertThatThrownBy(() -> log.entries(600, 601, Long.MAX_VALUE))
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining(tail + " is damaged at offset");
        }
    }

    @Test
    void doesNotCompressEncryptedLog() {
        try (LogStore log = open()) {
            log.compress();
            append(log, 300);
        }
        disk.setSealing(new SimSealing(new SplittableRandom(2), true, "a"));
        try (LogStore log = open()) {
            log.compress();
            append(log, 300);
            assertSame(log.entries(1, 601, Long.MAX_VALUE), written);
            assertThat(log.bytes()).isGreaterThan(600L * VALUE_BYTES);
        }
        assertThat(versions()).containsOnly(2);
    }

    @Test
    void returnsToFirstFormatIfCompressionIsTurnedOff() {
        try (LogStore log = open()) {
            log.compress();
            append(log, 300);
        }
        try (LogStore log = LogStore.open(disk, Logs.DIRECTORY, Logs.IDENTITY, UNCACHED, false)) {
            append(log, 10);
            assertSame(log.entries(1, 311, Long.MAX_VALUE), written);
        }
        assertThat(versions()).containsExactly(1);
    }

    private LogStore open() {
        return LogStore.open(disk, Logs.DIRECTORY, Logs.IDENTITY, UNCACHED);
    }

    private void append(LogStore log, int count) {
        random.nextBytes(value);
        for (int i = 0; i < count; i++) {
            value[random.nextInt(VALUE_BYTES)]++;
            written.add(new Entry(1, written.size() + 1, EntryType.NORMAL, value.clone()));
            log.append(List.of(written.getLast()), null);
            log.flush(false);
        }
        log.flush(true);
    }

    private List<Integer> versions() {
        return Logs.segments(disk).stream()
                .map(path -> (int) disk.content(path)[VERSION_AT])
                .toList();
    }

    private static void assertSame(List<Entry> found, List<Entry> expected) {
        assertThat(found.stream().map(entry -> ByteBuffer.wrap(entry.data())).toList())
                .isEqualTo(expected.stream()
                        .map(entry -> ByteBuffer.wrap(entry.data()))
                        .toList());
    }
}
