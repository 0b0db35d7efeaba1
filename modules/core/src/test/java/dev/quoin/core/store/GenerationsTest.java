package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.host.KnobSettings;
import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.snapshot.OutgoingSnapshot;
import dev.quoin.core.snapshot.StoreCopy;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a store with generations returns exactly what a store without them does, and when they begin. */
class GenerationsTest {
    private static final int KEYS = 14;
    private static final KeyRange ALL = new KeyRange(Keys.EMPTY, null, false);

    static IntStream seeds() {
        return IntStream.range(0, 24);
    }

    /** A backend that discards at once takes the same compaction steps, so even the unfinished ones must agree. */
    @ParameterizedTest
    @MethodSource("seeds")
    void storeEqualsOneWithoutGenerations(int seed) throws IOException {
        Member flat = new Member(seed, 0);
        Member split = new Member(seed, 1);
        int mostGenerations = 0;
        for (int step = 0; step < 250; step++) {
            flat.step();
            split.step();
            assertThat(split.results()).as("step %d", step).isEqualTo(flat.results());
            assertThat(split.rows()).as("step %d", step).isEqualTo(flat.rows());
            mostGenerations = Math.max(mostGenerations, split.store.generations());
        }
        assertThat(mostGenerations).isBetween(3, HistoryWriter.MAX_GENERATIONS);
        assertThat(flat.store.generations()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void backendThatDeletesRowsKeepsNoneAfterACompaction(int seed) throws IOException {
        Member flat = new Member(seed, 0);
        Member split = new Member(seed, 1);
        split.scramblesDiscarded = false;
        split.open(split.backend);
        for (int step = 0; step < 250; step++) {
            flat.step();
            split.step();
        }
        flat.finishCompaction();
        split.finishCompaction();

        assertThat(split.store.generations()).isPositive();
        assertThat(split.results()).isEqualTo(flat.results());
        assertThat(split.rows()).isEqualTo(flat.rows());
        assertThat(split.storedHistoryRows()).isEqualTo(flat.storedHistoryRows());
    }

    @Test
    void generationsBeginOnlyIfCompactionsCanDropThem() {
        assertThat(generationsAfter(100, 0, true, 1)).isGreaterThan(1);
        assertThat(generationsAfter(100, 0, false, 1))
                .as("a member cannot read them")
                .isZero();
        assertThat(generationsAfter(100, 0, true, 1 << 20))
                .as("little is written")
                .isZero();
        assertThat(generationsAfter(20, 100, true, 1))
                .as("history is kept for long")
                .isZero();
    }

    private static int generationsAfter(int interval, int retained, boolean isAllowed, int minBytes) {
        Member member = new Member(1, minBytes);
        member.update(2 * retained);
        member.apply(txn -> txn.planGenerations(false));
        for (int round = 0; round < 3; round++) {
            member.update(interval);
            member.compact(member.store.revision() - retained, isAllowed);
            member.finishCompaction();
        }
        member.update(interval);
        try (ReadView view = member.backend.openView()) {
            assertThat(StoreMeta.FORMAT.read(view, 0) == StoreFormat.WITH_GENERATIONS)
                    .isEqualTo(member.store.generations() > 0);
        }
        return member.store.generations();
    }

    @Test
    void storeThatStopsCompactingHasFewGenerations() {
        Member member = new Member(1, 1);
        member.update(8);
        member.compact(member.store.revision(), true);
        member.update(500);
        assertThat(member.store.generations()).isEqualTo(4);
    }

    @Test
    void storeThatMayHaveOrphansGetsNoGenerations() {
        Member member = new Member(1, 1);
        member.apply(txn -> StoreMeta.ORPHANS_UP_TO.delete(txn.tables()));
        member.update(50);
        member.compact(member.store.revision(), true);
        member.update(50);
        assertThat(member.store.generations()).isZero();
    }

    /** A step holds the writer's lock, so it must not pass the removed rows of a draining generation. */
    @Test
    void indexStepsStayShortDuringACompaction() {
        ObservedBackend backend = new ObservedBackend();
        backend.scrambleDiscarded(true);
        Store store = Store.open(
                backend,
                Tuning.of(KnobSettings.parse("core.generation-bytes=1,core.index-above-bytes=1,core.step-rows=2")));
        for (int round = 0; round < 2; round++) {
            StoreTxn txn = store.begin();
            for (int i = 0; i < 2000; i++) {
                byte[] key = ("key" + (1000 + i % 500)).getBytes(US_ASCII);
                txn.put(key, new byte[2000], 0, 2000, 0);
                txn.endRequest();
                if (i % 500 > 0) {
                    txn.delete(key);
                    txn.endRequest();
                }
            }
            txn.compact(round == 0 ? txn.revision() : txn.revision() - 20);
            txn.planGenerations(true);
            store.commit(txn, round + 1);
        }

        Compaction compaction = new Compaction(store, 50, SimHost.alone(1).clock());
        IndexBuilder index = new IndexBuilder(store);
        while (compaction.isPending() || index.hasWork()) {
            compaction.step();
            long before = backend.reads();
            index.step();
            assertThat(backend.reads() - before).isLessThan(300);
        }

        try (StoreView view = store.openView()) {
            assertThat(view.hasIndex()).isTrue();
            for (long at = view.compacted(); at <= view.revision(); at++) {
                assertThat(Member.list(view.scanIndex(ALL, at, false, () -> true)))
                        .hasSameSizeAs(Member.list(view.scan(ALL, at)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "000000000000000004",
                "000000000000000004" + "00000000000005",
                "020000000000000004" + "0000000000000005",
                "000000000000000004" + "0000000000000000",
                "000000000000000004" + "0000000000000005" + "0000000000000005"
            })
    void damagedListIsRefused(String row) {
        ObservedBackend backend = new ObservedBackend();
        try (WriteTxn txn = backend.begin()) {
            StoreMeta.GENERATIONS.write(txn, HexFormat.of().parseHex(row));
            txn.commit(1);
        }
        assertThatThrownBy(() -> Store.open(backend))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("the list of history generations is damaged");
    }

    /** A store that goes through the requests, compaction steps and faults of a seed. */
    private static final class Member {
        private final Random random;
        private final boolean hasLongKey;
        private final Tuning tuning;
        private final SimHost host = SimHost.alone(1);
        private boolean scramblesDiscarded = true;
        private ObservedBackend backend;
        private Store store;
        private Compaction compaction;

        Member(int seed, int generationBytes) {
            random = new Random(seed);
            hasLongKey = seed % 8 == 7;
            tuning = Tuning.of(KnobSettings.parse("core.part-bytes=3000,core.chunk-rows=" + (1 + seed % 3 * 8)
                    + ",core.chunk-bytes=" + (seed % 2 == 0 ? 200 : 1 << 20) + ",core.generation-bytes="
                    + generationBytes));
            open(new ObservedBackend());
        }

        void open(ObservedBackend content) {
            backend = content;
            backend.scrambleDiscarded(scramblesDiscarded);
            store = Store.open(backend, tuning);
            compaction = new Compaction(store, 3, host.clock());
        }

        void step() throws IOException {
            switch (random.nextInt(50)) {
                case 0 -> open(backend.copy());
                case 1 -> installSnapshot();
                case 2, 3 -> failInBatch();
                case 4, 5, 6 -> compact(store.revision() - random.nextInt(30), true);
                default -> apply(this::requests);
            }
            IntStream.range(0, random.nextInt(4)).forEach(_ -> compaction.step());
        }

        private void installSnapshot() throws IOException {
            ObservedBackend copy = new ObservedBackend();
            StoreCopy.copy(backend, copy, _ -> {});
            store.replace(() -> backend.replaceWith(copy));
        }

        private void failInBatch() {
            StoreTxn txn = store.begin();
            requests(txn);
            request(txn, KEYS);
            store.rollback(txn);
            if (store.isApplyingLargeRequest()) {
                results();
                open(backend);
            }
        }

        void apply(Consumer<StoreTxn> batch) {
            StoreTxn txn = store.begin();
            batch.accept(txn);
            store.commit(txn, backend.appliedIndex() + 1);
        }

        void compact(long upTo, boolean isAllowed) {
            if (upTo > Math.max(0, store.compacted())) {
                apply(txn -> {
                    txn.compact(upTo);
                    txn.planGenerations(isAllowed);
                });
            }
        }

        void finishCompaction() {
            while (compaction.isPending()) {
                compaction.step();
            }
        }

        void update(int times) {
            IntStream.range(0, times)
                    .forEach(_ -> apply(txn -> {
                        txn.put(key(1), new byte[10], 0, 10, 0);
                        txn.endRequest();
                    }));
        }

        private void requests(StoreTxn txn) {
            for (int i = random.nextInt(2); i >= 0; i--) {
                request(txn, 1 + random.nextInt(random.nextInt(8) == 0 ? KEYS : 2));
                txn.endRequest();
            }
        }

        /** Puts each key at most once, and may delete it before or after that. */
        private void request(StoreTxn txn, int operations) {
            int first = random.nextInt(random.nextBoolean() ? 3 : KEYS);
            for (int i = 0; i < operations; i++) {
                if (random.nextInt(3) == 0) {
                    txn.delete(key(random.nextInt(KEYS)));
                }
                byte[] value = new byte[random.nextInt(20)];
                random.nextBytes(value);
                txn.put(key((first + i) % KEYS), value, 0, value.length, 0);
            }
        }

        /** Includes keys that begin like a generation's prefix, and the longest key that a client may write. */
        private byte[] key(int number) {
            return switch (number) {
                case 3 -> new byte[] {0};
                case 4 -> new byte[] {0, 1, 0, 0};
                case 5 -> new byte[] {(byte) 0xFF};
                case 6 -> "k".repeat(hasLongKey ? 65_525 : 1).getBytes(US_ASCII);
                default -> ("key" + number).getBytes(US_ASCII);
            };
        }

        /** Returns what clients and peers can read. */
        List<Object> results() {
            List<Object> seen = new ArrayList<>();
            try (StoreView view = store.openHistory()) {
                long oldest = Math.max(1, view.compacted());
                for (long at = oldest; at <= view.revision(); at += 1 + (view.revision() - oldest) / 6) {
                    for (int i = 0; i < KEYS; i++) {
                        seen.add(digest(view.at(key(i), at)));
                    }
                    for (KeyRange range : List.of(ALL, new KeyRange(key(1), key(7), false))) {
                        seen.add(list(view.scan(range, at, false, false)));
                        seen.add(list(view.scan(range, at, true, false)));
                        seen.add(view.count(range, at));
                    }
                }
                try (RevisionReader reader = new RevisionReader(view, oldest, Long.MAX_VALUE)) {
                    for (RevisionEvents one = reader.next(_ -> true, true);
                            one != null;
                            one = reader.next(_ -> true, true)) {
                        for (Event event : one.events()) {
                            seen.add(digest(ByteBuffer.wrap(event.record())));
                            seen.add(Arrays.hashCode(event.previous()));
                        }
                    }
                }
            }
            if (!store.isApplyingLargeRequest()) {
                try (StoreView view = store.openView()) {
                    seen.add(KeyHash.of(view, 0));
                }
            }
            return seen;
        }

        /** Returns what depends on the progress of a compaction. */
        List<Object> rows() throws IOException {
            List<Object> seen = new ArrayList<>(List.of(store.compactedDone(), store.inUseBytes()));
            try (StoreView view = store.openView();
                    Cursor rows = view.history().sweep(null, null)) {
                for (boolean on = rows.first(); on; on = rows.next()) {
                    seen.add(digest(rows.key()) + " " + digest(rows.value()));
                }
                assertThat(StoreSize.scan(view.backend(), () -> true)).isEqualTo(store.inUseBytes());
                seen.add(ScanChecksum.of(view, view.revision(), () -> false));
            }
            if (store.revision() % 8 == 0) {
                seen.add(snapshotFile());
            }
            return seen;
        }

        private long snapshotFile() throws IOException {
            CRC32C crc = new CRC32C();
            ByteBuffer chunk = ByteBuffer.allocate(1 << 16);
            SnapshotMeta meta = new SnapshotMeta(1, 1, Membership.empty());
            try (SnapshotSource source = new OutgoingSnapshot(meta, store.openView()).forEtcd()) {
                while (source.read(chunk.clear()) >= 0) {
                    crc.update(chunk.flip());
                }
            }
            return crc.getValue();
        }

        long storedHistoryRows() {
            long count = 0;
            try (ReadView view = backend.openView();
                    Cursor rows = view.cursor(Tables.HISTORY, null, null)) {
                for (boolean on = rows.first(); on; on = rows.next()) {
                    count++;
                }
            }
            return count;
        }

        private static List<String> list(KeyScan scan) {
            try (scan) {
                List<String> records = new ArrayList<>();
                while (scan.next()) {
                    records.add(digest(scan.record()));
                }
                return records;
            }
        }

        private static String digest(@Nullable ByteBuffer bytes) {
            CRC32C crc = new CRC32C();
            if (bytes == null) {
                return "none";
            }
            crc.update(bytes.duplicate());
            return bytes.remaining() + "/" + crc.getValue();
        }
    }
}
