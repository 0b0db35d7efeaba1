package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.testkit.host.SimHost;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares stores in which an earlier build has lost links with a store that has applied the same requests intact. */
public class OrphansTest {
    private static final Tuning SORTED = Tuning.of((name, usual) -> name.equals("core.sort-bytes") ? 2000 : usual);

    private final Member intact = new Member(Tuning.DEFAULT);
    private final Member fast = new Member(Tuning.DEFAULT);
    private final Member slow = new Member(SORTED);
    private final List<Member> members = List.of(intact, fast, slow);

    static IntStream seeds() {
        return IntStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void compactionRemovesOrphansWithoutMakingHashesDiffer(int seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 60; i++) {
            write(random);
            loseLinks(fast.store);
            loseLinks(slow.store);
            if (i % 20 == 15) {
                compact(random.nextInt(5), false);
                members.forEach(Member::finishCompaction);
            }
        }
        assertThat(fast.rows(Tables.HISTORY)).isNotEqualTo(intact.rows(Tables.HISTORY));
        compact(3, true);
        members.forEach(Member::finishCompaction);
        write(random);
        compact(random.nextInt(2), true);
        for (int i = 0; i < 60; i++) {
            fast.finishCompaction();
            slow.compaction.step();
            if (random.nextInt(15) == 0) {
                slow.restart();
            }
            for (long revision : List.of(intact.store.compacted(), intact.store.revision())) {
                assertThat(slow.hash(revision)).isEqualTo(fast.hash(revision)).isEqualTo(intact.hash(revision));
            }
            write(random);
            if (random.nextInt(10) == 0) {
                compact(random.nextInt(2), true);
            }
        }
        members.forEach(Member::finishCompaction);
        for (Member member : List.of(fast, slow)) {
            assertThat(member.rows(Tables.HISTORY)).isEqualTo(intact.rows(Tables.HISTORY));
            assertThat(member.checksum()).isEqualTo(intact.checksum());
        }
        assertThat(slow.store.inUseBytes()).isEqualTo(fast.store.inUseBytes());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void hashDiffersOnlyWhileOrphansAreFound(int seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 60; i++) {
            boolean areAllUpgraded = i > 30;
            write(random);
            if (!areAllUpgraded) {
                loseLinks(fast.store);
                loseLinks(slow.store);
            }
            if (i % 10 == 5) {
                compact(random.nextInt(4), areAllUpgraded);
                intact.finishCompaction();
                fast.finishCompaction();
            }
            if (slow.compaction.isPending()) {
                slow.compaction.step();
            }
            long revision = Math.max(intact.store.revision() - random.nextInt(3), intact.store.compacted());
            for (Member member : List.of(fast, slow)) {
                assertThat(member.hasOrphans() || member.hash(revision).equals(intact.hash(revision)))
                        .as("step %d", i)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void findsNoOrphansInUpgradedStoreWithAllLinks(int seed) {
        Random random = new Random(seed);
        loseLinks(intact.store);
        for (int i = 0; i < 60; i++) {
            write(random);
            if (i % 10 == 5) {
                compact(random.nextInt(4), false);
            }
            if (intact.compaction.isPending()) {
                intact.compaction.step();
            }
            assertThat(intact.hasOrphans()).as("step %d", i).isFalse();
        }
    }

    @Test
    void orphanStaysUntilAllMembersCanRemoveIt() {
        leaveOrphan(fast.store);
        fast.finishCompaction();
        assertThat(fast.rows(Tables.HISTORY)).hasSize(1);

        fast.apply(txn -> put(txn, "a"));
        fast.apply(txn -> {
            txn.compact(txn.revision());
            txn.allowOrphanRemoval();
        });
        fast.finishCompaction();
        assertThat(fast.rows(Tables.HISTORY)).isEmpty();
        assertThat(fast.rows(Tables.LOG)).hasSize(1);
    }

    @Test
    void compactionThatOvertakesAnotherRemovesItsTombstones() {
        fast.apply(txn -> IntStream.range(0, 10).forEach(i -> put(txn, "k" + i)));
        fast.apply(txn -> txn.delete(KeyRange.ofPrefix(new byte[] {'k'}), _ -> {}));
        fast.apply(txn -> txn.compact(txn.revision()));
        IntStream.range(0, 5).forEach(_ -> fast.compaction.step());
        fast.apply(txn -> put(txn, "a"));
        fast.apply(txn -> txn.compact(txn.revision()));
        fast.finishCompaction();
        assertThat(fast.rows(Tables.HISTORY)).isEmpty();
    }

    /** Leaves a pending compaction, after which the deleted key {@code z} has only an orphan. */
    public static void leaveOrphan(Store store) {
        apply(store, txn -> put(txn, "z"));
        apply(store, txn -> {
            txn.delete(new byte[] {'z'});
            put(txn, "z");
        });
        loseLinks(store);
        apply(store, txn -> txn.delete(new byte[] {'z'}));
        apply(store, txn -> put(txn, "a"));
        apply(store, txn -> txn.compact(txn.revision()));
    }

    /** Rewrites the rows of the last revision as builds up to 60597e31 wrote them. */
    public static void loseLinks(Store store) {
        try (ReadView view = store.backend().openView();
                Cursor rows = view.cursor(Tables.LOG, LogRow.lowerBound(store.revision()), null);
                WriteTxn txn = store.backend().begin()) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                LogRow row = LogRow.read(rows.key(), rows.value());
                if (row.earlierDeletion() >= 0) {
                    LogRow.DeletedPut put = row.deletedPut();
                    LogRow.DeletedPut created =
                            put == null ? null : new LogRow.DeletedPut(put.sub(), true, put.record());
                    LogRow unlinked = new LogRow(
                            row.revision(), row.key(), row.sub(), put != null, put == null, 0, -1, -1, created);
                    txn.put(Tables.LOG, Keys.copy(rows.key()), unlinked.value());
                    txn.put(Tables.HISTORY, HistoryKey.of(row.key(), row.revision()), Keys.EMPTY);
                }
            }
            StoreMeta.ORPHANS_UP_TO.delete(txn);
            txn.commit(store.backend().appliedIndex());
        }
    }

    private void write(Random random) {
        long seed = random.nextLong();
        members.forEach(member -> member.apply(txn -> {
            Random choices = new Random(seed);
            byte[] from = ("k\0" + choices.nextInt(8)).getBytes(UTF_8);
            if (choices.nextInt(3) == 0) {
                txn.delete(new KeyRange(from, null, false), _ -> {});
            }
            choices.ints(1 + choices.nextInt(4), 0, 8).distinct().forEach(i -> put(txn, "k\0" + i));
            if (choices.nextInt(5) == 0) {
                txn.delete(new KeyRange(from, null, false), _ -> {});
            }
        }));
    }

    private void compact(int retained, boolean areAllUpgraded) {
        long upTo = Math.max(intact.store.revision() - retained, intact.store.compacted() + 1);
        members.forEach(member -> member.apply(txn -> {
            txn.compact(upTo);
            if (areAllUpgraded) {
                txn.allowOrphanRemoval();
            }
        }));
    }

    private static void put(StoreTxn txn, String key) {
        txn.put(key.getBytes(UTF_8), new byte[100], 0, 100, 0);
    }

    private static void apply(Store store, Consumer<StoreTxn> request) {
        StoreTxn txn = store.begin();
        request.accept(txn);
        txn.endRequest();
        store.commit(txn, store.backend().appliedIndex() + 1);
    }

    private static final class Member {
        private final ObservedBackend backend = new ObservedBackend();
        private final Tuning tuning;
        private Store store;
        private Compaction compaction;

        Member(Tuning tuning) {
            this.tuning = tuning;
            restart();
        }

        void restart() {
            store = Store.open(backend, tuning);
            compaction = new Compaction(store, 3, SimHost.alone(1).clock());
        }

        void apply(Consumer<StoreTxn> request) {
            OrphansTest.apply(store, request);
        }

        void finishCompaction() {
            while (compaction.isPending()) {
                compaction.step();
            }
        }

        KeyHash.Result hash(long revision) {
            try (StoreView view = store.openView()) {
                return KeyHash.of(view, revision);
            }
        }

        boolean hasOrphans() {
            try (StoreView view = store.openView()) {
                return Orphans.exist(view, () -> false);
            }
        }

        int checksum() {
            try (StoreView view = store.openView()) {
                return ScanChecksum.of(view, view.revision(), () -> false);
            }
        }

        /**
         * Returns the row keys, except for the harmless tombstones that earlier builds kept under a current version.
         */
        List<String> rows(Table table) {
            List<String> keys = new ArrayList<>();
            try (StoreView view = store.openView();
                    Cursor rows = view.backend().cursor(table, null, null)) {
                for (boolean on = rows.first(); on; on = rows.next()) {
                    ByteBuffer head = table == Tables.HISTORY ? view.head(HistoryKey.userKey(rows.key())) : null;
                    if (head == null || new KvRecord().read(head).modRevision() != HistoryKey.revision(rows.key())) {
                        keys.add(HexFormat.of().formatHex(Keys.copy(rows.key())));
                    }
                }
            }
            return keys;
        }
    }
}
