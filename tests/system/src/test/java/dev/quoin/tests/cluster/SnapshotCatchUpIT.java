package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.ProcessMemory;
import dev.quoin.tests.harness.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a lagging member catches up from a snapshot, even if the sender or the receiver is killed during the
 * transfer. The members run under load and have small heaps.
 *
 * <p>{@code -Dquoin.snapshot.megabytes=2048} sets the data size. {@code -Dquoin.snapshot.kill.megabytes=…} sets the
 * data size for the test that kills a member. In that test, the cluster has no quorum until the restarted transfer
 * completes. The test waits only a limited time for puts to resume, so the data must be small enough to transfer in
 * that time.
 */
@Tag("gate")
class SnapshotCatchUpIT {
    private static final int SLICE_MEGABYTES = 64;
    private static final int MEGABYTES = Integer.getInteger("quoin.snapshot.megabytes", SLICE_MEGABYTES);
    private static final int KILL_MEGABYTES = Integer.getInteger("quoin.snapshot.kill.megabytes", SLICE_MEGABYTES);
    private static final Duration TIMEOUT = Duration.ofSeconds(60 + Math.max(MEGABYTES, KILL_MEGABYTES) / 4);

    /** The number of retained log entries, small enough that a stopped member soon needs a snapshot. */
    private static final int LOG_ENTRIES = 100;

    /**
     * How much the sender's memory use may grow for caches, buffers and read views. The limit does not depend on the
     * data size.
     */
    private static final int GROWTH_MIB = 256;

    /** The memory use of a member whose heap and caches are full. */
    private static final int WHOLE_MIB = 768;

    private static final String HEAP = "-Xmx256m";
    private static final Pattern SEGMENT = Pattern.compile("[0-9a-f]{16}-([0-9a-f]{16})\\.log");
    private static final String SENDING = "sending snapshot at index";

    @TempDir
    Path directory;

    private final Table memory = new Table("member", "resident before [MiB]", "peak during [MiB]");

    @Test
    void catchesUpUnderWriteLoad() {
        try (Members members = members()) {
            long filled = fill(members, MEGABYTES);
            try (Load load = Load.on(members, filled).withoutIdling()) {
                Member leader = members.leader();
                Member slow = fallBehind(members, load);
                ProcessMemory sender = new ProcessMemory(leader.node());
                long before = sender.residentMib();
                sender.resetPeak();
                long began = System.nanoTime();
                slow.launch();
                slow.awaitReady(TIMEOUT);
                catchUp(slow, members);
                System.out.printf(
                        "%d MB by snapshot in %d s%n", MEGABYTES, (System.nanoTime() - began) / 1_000_000_000L);
                long receiverPeak = new ProcessMemory(slow.node()).peakMib();
                memory.row("sender", Long.toString(before), Long.toString(sender.peakMib()));
                memory.row("receiver", "not running", Long.toString(receiverPeak));
                memory.print(MEGABYTES + " MB by snapshot, heaps of 256 MB");
                assertThat(sender.peakMib()).isLessThan(before + GROWTH_MIB);
                assertThat(receiverPeak).isLessThan(WHOLE_MIB);
                requireSentOnce(leader, slow);
                load.awaitPuts(LOG_ENTRIES);
                if (MEGABYTES > SLICE_MEGABYTES) {
                    // The old store is deleted 30 s after it was replaced.
                    Eventually.until("the old store is deleted", () -> stores(slow) == 1);
                }
                load.verify();
            }
        }
    }

    @Test
    void startsOverWhenTheReceiverOrTheSenderIsKilledInMidSnapshot() {
        try (Members members = members()) {
            long filled = fill(members, KILL_MEGABYTES);
            try (Load load = Load.on(members, filled).withoutIdling()) {
                Member slow = fallBehind(members, load);
                beginAndStop(slow);
                slow.kill();
                slow.gate().heal();
                beginAndStop(slow);
                Member sender = members.leader();
                load.gap("kill of the sender " + sender);
                sender.kill();
                slow.gate().heal();
                load.awaitGapEnd();
                slow.awaitReady(TIMEOUT);
                catchUp(slow, members);
                requireSentOnce(members.leader(), slow);
                sender.start();
                load.awaitPuts(LOG_ENTRIES);
                load.verify();
            }
        }
    }

    private Members members() {
        return Members.initialMembers(directory, 3)
                .withoutDialBack()
                .each(spec -> spec.flag("--snapshot-count", Integer.toString(LOG_ENTRIES))
                        .flag("--snapshot-catchup-entries", Integer.toString(LOG_ENTRIES))
                        .flag("--raft-segment-bytes", "64KiB")
                        .flag("--rocksdb-block-cache-size", "64MiB")
                        .flag("--rocksdb-memtable-total-size", "32MiB")
                        .flag("--rocksdb-memtable-size", "16MiB")
                        .flag("--quota-backend-bytes", Long.toString(8L << 30))
                        .environment("QUOIN_JAVA_OPTS", HEAP))
                .start();
    }

    private static long fill(Members members, int megabytes) {
        try (MemberClient client = members.leader().client()) {
            BulkData.put(client, megabytes);
            long revision = client.revision();
            members.awaitRevision(revision);
            return revision;
        }
    }

    /** Stops a follower and waits until the others have compacted the log entries that it needs. */
    private static Member fallBehind(Members members, Load load) {
        Member slow = members.others(members.leader()).getFirst();
        long last = raftIndex(slow);
        slow.stop();
        load.awaitPuts(LOG_ENTRIES * 3);
        members.up()
                .forEach(member -> Eventually.until(
                        member + " has compacted its log", () -> firstIndexAtLeast(member) > last + LOG_ENTRIES));
        return slow;
    }

    private static long raftIndex(Member member) {
        try (MemberClient client = member.client()) {
            return client.status().getRaftIndex();
        }
    }

    /** Returns the index in the name of the oldest log segment. */
    static long firstIndexAtLeast(Member member) {
        try (Stream<Path> files = Files.list(member.spec().dataDir().resolve("member/wal"))) {
            return files.map(file -> SEGMENT.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .mapToLong(name -> Long.parseLong(name.group(1), 16))
                    .min()
                    .orElse(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long stores(Member member) {
        try (Stream<Path> files = Files.list(member.spec().dataDir().resolve("member/store"))) {
            return files.filter(Files::isDirectory).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the member and cuts its link halfway through the snapshot. */
    private static void beginAndStop(Member slow) {
        slow.gate().cutAfter((long) KILL_MEGABYTES << 19);
        slow.launch();
        slow.gate().awaitCut(TIMEOUT);
    }

    private static void catchUp(Member slow, Members members) {
        long now = members.up().stream()
                .filter(member -> member != slow)
                .findFirst()
                .orElseThrow()
                .revision();
        Eventually.until(slow + " catches up", TIMEOUT, () -> slow.revision() >= now);
    }

    /**
     * Asserts that the leader sent exactly one snapshot. The leader retains its log during the transfer, so the
     * receiver should never need a second snapshot.
     */
    private static void requireSentOnce(Member leader, Member to) {
        String receiver = Long.toHexString(to.id());
        assertThat(leader.node().log().soFar())
                .filteredOn(line -> line.contains(SENDING) && line.contains(receiver))
                .hasSize(1);
    }
}
