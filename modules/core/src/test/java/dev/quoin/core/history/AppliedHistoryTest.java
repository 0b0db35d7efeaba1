package dev.quoin.core.history;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class AppliedHistoryTest {
    private static final int SEEDS = 300;
    private static final byte[] ROW = "applied_checksum".getBytes(US_ASCII);

    private record Logged(long term, long content) {}

    /** A member that applies a log, whose entry at position 0 has the index 1. */
    private static final class Member {
        private final StorageBackend state = open();
        private AppliedHistory history = new AppliedHistory();
        private int applied;

        private static StorageBackend open() {
            MemoryBackendProvider provider = new MemoryBackendProvider();
            return provider.open(
                    provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("store"), Tables.ALL));
        }

        Member restart() {
            history = new AppliedHistory();
            history.keep();
            try (ReadView view = state.openView()) {
                history.load(view, applied, applied == 0 ? 0 : Long.MAX_VALUE);
            }
            return this;
        }

        Member apply(List<Logged> log, int upTo) {
            while (applied < upTo) {
                Logged entry = log.get(applied++);
                history.add(applied, entry.term, entry.content);
            }
            try (WriteTxn txn = state.begin()) {
                history.writeTo(txn);
                txn.commit(applied);
            }
            return this;
        }

        /** Advances the state without the rows, as etcd or an earlier release does. */
        Member skip(int upTo) {
            applied = upTo;
            return restart();
        }

        boolean contradicts(HistorySummary sent) {
            ByteBuffer bytes = sent.writeTo(ByteBuffer.allocate(sent.bytes()));
            return history.summary().contradicts(HistorySummary.read(bytes.flip()));
        }
    }

    @Test
    void membersWithOneLogNeverContradictEachOther() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Logged> log = extend(List.of(new Logged(1, 7), new Logged(1, 8)), 600, 1 + random.nextInt(40), random);
            List<Member> members = List.of(new Member().restart(), new Member().restart());
            for (int step = 0; step < 40; step++) {
                Member member = members.get(random.nextInt(2));
                int upTo = Math.min(log.size(), member.applied + random.nextInt(40));
                switch (random.nextInt(8)) {
                    case 0 -> member.skip(upTo);
                    case 1 -> member.restart();
                    default -> member.apply(log, upTo);
                }
                assertThat(members.getFirst()
                                .contradicts(members.getLast().history.summary()))
                        .as("seed %d", seed)
                        .isFalse();
            }
        }
    }

    @Test
    void handshakeRevealsAForkAfterAnElectionHoweverFarBackItIs() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Logged> common = extend(List.of(new Logged(2, 0)), random.nextInt(50), 20, random);
            List<Logged> lost = extend(elect(common, random.nextBoolean()), 1 + random.nextInt(30), 10, random);
            lost.add(new Logged(lost.getLast().term, random.nextLong()));
            List<Logged> kept = elect(common, true);
            kept.add(new Logged(kept.getLast().term, random.nextLong()));
            kept = extend(kept, random.nextInt(5000), 200, random);
            // Each member's checksum begins elsewhere, as in a migrated cluster.
            Member minority = new Member().skip(random.nextInt(common.size())).apply(lost, lost.size());
            Member majority = new Member().skip(random.nextInt(common.size())).apply(kept, kept.size());

            minority.restart();
            // A crash within a large request leaves the rows behind the state.
            majority.skip(kept.size() + random.nextInt(2));

            assertThat(majority.contradicts(minority.history.summary().brief())
                            || minority.contradicts(majority.history.summary().brief()))
                    .as("seed %d", seed)
                    .isTrue();
        }
    }

    @Test
    void reportRevealsOneDifferentEntryWithinATerm() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Logged> log = extend(List.of(new Logged(2, 0), new Logged(2, 1)), 3000, Integer.MAX_VALUE, random);
            List<Logged> other = new ArrayList<>(log);
            other.set(2 + random.nextInt(1000), new Logged(2, random.nextLong()));

            Member one = new Member().restart().apply(log, 2500 + random.nextInt(500));
            Member two = new Member().restart().apply(other, 2500 + random.nextInt(500));

            assertThat(one.contradicts(two.history.summary().recent()))
                    .as("seed %d", seed)
                    .isTrue();
        }
    }

    @Test
    void rowHasDocumentedLayoutAndDamagedOneIsDiscarded() {
        Member member = new Member().restart().apply(List.of(new Logged(2, 5)), 1);
        byte[] row;
        try (ReadView view = member.state.openView()) {
            row = Keys.copy(view.get(Tables.META, ROW));
        }
        long hash = 0xfbf23b473757cf9eL;
        assertThat(HexFormat.of().formatHex(row))
                .isEqualTo("01" + "%016x".repeat(7).formatted(0, hash, 2, 1, 1, 1, hash));

        byte[] otherVersion = row.clone();
        otherVersion[0] = 2;
        for (byte[] damaged : List.of(otherVersion, new byte[0], Arrays.copyOf(row, row.length - 1))) {
            try (WriteTxn txn = member.state.begin()) {
                txn.put(Tables.META, ROW, damaged);
                txn.commit(1);
            }
            assertThat(member.restart().history.summary())
                    .extracting(HistorySummary::bytes)
                    .isEqualTo(HistorySummary.EMPTY.bytes());
        }
    }

    private static List<Logged> elect(List<Logged> log, boolean elects) {
        List<Logged> longer = new ArrayList<>(log);
        if (elects) {
            longer.add(new Logged(log.getLast().term + 1, AppliedHistory.NO_CONTENT));
        }
        return longer;
    }

    private static List<Logged> extend(List<Logged> log, int entries, int entriesPerTerm, SplittableRandom random) {
        List<Logged> longer = new ArrayList<>(log);
        for (int i = 0; i < entries; i++) {
            long term = longer.getLast().term;
            boolean elects = term == 1 || random.nextInt(entriesPerTerm) == 0;
            long content = elects || random.nextInt(4) == 0 ? AppliedHistory.NO_CONTENT : random.nextLong();
            longer.add(new Logged(elects ? term + 1 : term, content));
        }
        return longer;
    }
}
