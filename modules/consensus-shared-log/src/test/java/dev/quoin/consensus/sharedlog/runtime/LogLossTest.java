package dev.quoin.consensus.sharedlog.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quoin.api.consensus.EngineNotes;
import dev.quoin.api.consensus.Entry;
import dev.quoin.api.consensus.LogRecovery;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.consensus.sharedlog.order.StateChecksums;
import dev.quoin.consensus.sharedlog.place.Checkpoint;
import dev.quoin.consensus.sharedlog.place.CheckpointFile;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.consensus.sharedlog.record.Writer;
import dev.quoin.testkit.consensus.Answer;
import dev.quoin.testkit.consensus.RecordingMachine;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.SimSealing;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.MemoryLog;
import dev.quoin.testkit.log.SimulatedLog;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests which members serve after the log has lost records, and the recovery on a new log. */
class LogLossTest {
    private final Simulation simulation = new Simulation(1);
    private final SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
    private final SimCluster cluster = new SimCluster(
            simulation, log.under(new SharedLogEngineProvider()), Map.of("snapshot-catchup-entries", "100"), 3);
    private final SimMember ahead = cluster.member(1);
    private final SimMember second = cluster.member(2);
    private final SimMember third = cluster.member(3);
    private final PeerTransport toolPeers = cluster.network().connect(9);
    private final List<Long> announced = new ArrayList<>();
    private final List<String> output = new ArrayList<>();
    private boolean oldLogDisabled;
    private String interruptAt = "";

    @Test
    void lostHeartbeatsStopNoMember() {
        start(ahead, second, third);
        write(ahead, "a");
        MemoryLog standby = log.content().copy();
        settle();
        log.failOver(standby);
        settle();
        write(second, "b");
        assertAllServe("a", "b");
    }

    @Test
    void onlyMemberWithLostWriteRefusesEvenAfterTrimming() {
        fork();
        start(ahead);
        assertRefuses(ahead, "a", "lost");
        ahead.crash();
        trim();
        start(ahead);
        assertRefuses(ahead, "a", "lost");
        write(third, "still served");
    }

    @ParameterizedTest
    @CsvSource({"1,false", "1,true", "2,false", "2,true"})
    void memberThatMissedLostWriteNeverServesBesideMembersThatKnowIt(int witnessCount, boolean restarted) {
        SimMember[] witnesses = List.of(ahead, second).subList(0, witnessCount).toArray(SimMember[]::new);
        startLedBy(third);
        write(ahead, "a");
        crash(third);
        MemoryLog backup = log.content().copy();
        write(ahead, "lost");
        if (witnessCount == 1) {
            crash(second);
        }
        if (restarted) {
            crash(witnesses);
        }
        log.failOver(backup);
        if (restarted) {
            start(witnesses);
        }
        settle();

        third.start();
        List<Answer<Long>> reads = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            cluster.propose(third, "second winner " + i);
            reads.add(new Answer<>());
            third.node().readBarrier(reads.getLast());
            simulation.runFor(Duration.ofMillis(10));
        }
        settle();

        assertThat(SimCluster.commandsOf(third)).containsExactly("a");
        assertThat(reads).allMatch(read -> read.failure() != null);
        assertThat(third.node().trouble()).contains("lacks records that member 1", "quoin recover-log");

        crash(third);
        crash(witnesses);
        log.failOver(new MemoryLog());
        start(ahead, second, third);
        recover(0, false);
        assertAllServe("a", "lost");
    }

    /** A busy member needs seconds to connect, and its peers may dial it later than it dials them. */
    @ParameterizedTest
    @CsvSource({"2500,0", "0,5000", "2500,2500"})
    void startingMemberWaitsForObjectionsOfSlowPeers(int disconnectedMillis, int silentMillis) {
        startLedBy(third);
        write(ahead, "a");
        crash(third);
        MemoryLog backup = log.content().copy();
        write(ahead, "lost");
        log.failOver(backup);
        settle();

        cluster.network().isolate(3, List.of(1L, 2L));
        third.start();
        proposeFor(third, disconnectedMillis);
        cluster.network().mend();
        cluster.network().setLoss(1);
        proposeFor(third, silentMillis);
        cluster.network().heal();
        proposeFor(third, 5000);

        assertThat(SimCluster.commandsOf(third)).containsExactly("a");
        assertThat(third.node().trouble()).contains("lacks records that member 1");
    }

    private void proposeFor(SimMember member, int millis) {
        for (int i = 0; i < millis; i += 10) {
            cluster.propose(member, "second winner at " + simulation.now());
            simulation.runFor(Duration.ofMillis(10));
        }
    }

    /** Peers whose connections hang on the old database report their positions, and do not object. */
    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void startingMemberNeverServesBeforeItHasComparedItsPeers(int lostWrites) {
        startLedBy(second);
        write(ahead, "a");
        crash(third);
        MemoryLog backup = log.content().copy();
        for (int i = 0; i < lostWrites; i++) {
            write(ahead, "lost " + i);
        }
        log.route(3, backup);

        third.start();
        for (int i = 0; i < 1000; i++) {
            cluster.propose(third, "second winner " + i);
            simulation.runFor(Duration.ofMillis(10));
        }

        assertThat(SimCluster.commandsOf(third)).containsExactly("a");
        assertThat(third.node().trouble()).contains("differs from that of member 1");
    }

    @Test
    void objectionEndsWhenTheLostRecordsReturn() {
        start(ahead, second, third);
        crash(second);
        MemoryLog former = log.content().copy();
        write(ahead, "a");
        log.route(1, former);
        settle();
        assertThat(serves(third)).isFalse();
        log.route(1, log.content());
        settle();
        assertThat(serves(third)).isTrue();
    }

    @Test
    void memberWhoseAddressLeadsToEmptyLogDoesNotObject() {
        start(ahead, second, third);
        write(ahead, "a");
        crash(second);

        log.route(1, new MemoryLog());
        settle();

        assertThat(serves(third)).isTrue();
    }

    @Test
    void memberOnAnotherLogDoesNotObject() {
        start(ahead, second, third);
        write(ahead, "a");
        crash(ahead, second);
        log.configure(1, "mistyped", new MemoryLog());
        start(ahead);
        assertRefuses(ahead, "a");
        assertThat(serves(third)).isTrue();
    }

    @Test
    void restartedMemberDoesNotWaitOutTheTimeoutIfItsPeersRespond() {
        startLedBy(second);
        long begun = simulation.now();
        for (int i = 0; i < 10; i++) {
            crash(third);
            third.start();
            Answer<Long> read = new Answer<>();
            third.node().readBarrier(read);
            simulation.runUntil("the read ends", read::isAnswered, SimCluster.PATIENCE);
            assertThat(read.failure()).isNull();
        }
        assertThat(Duration.ofNanos(simulation.now() - begun))
                .as("the virtual time for 10 starts, with an election timeout of 1 s")
                .isLessThan(Duration.ofSeconds(2));
    }

    @Test
    void snapshotDoesNotEraseLostWrite() {
        fork();
        trim();
        start(ahead);
        assertRefuses(ahead, "a", "lost");
    }

    @Test
    void returnOfLostRecordsLiftsRefusal() {
        MemoryLog original = log.content();
        fork();
        start(ahead);
        crash(ahead, second, third);
        log.failOver(original);
        start(ahead);
        write(ahead, "b");
        start(second);
        assertRefuses(second, "a", "x", "y");
    }

    @Test
    void recoversEncryptedLogFromMostAdvancedMember() {
        cluster.members().forEach(member -> encrypt(member, true));
        loseLastWrite();
        log.failOver(new MemoryLog());
        start(ahead, second, third);
        recover(0, true);
        assertThat(log.content().end()).isZero();
        recover(0, false);
        write(third, "b");
        recover(0, false);
        assertThat(announced).as("only the first real run").containsExactlyInAnyOrder(1L, 2L, 3L);
        crash(ahead, second, third);
        start(ahead, second, third);
        assertAllServe("a", "lost", "b");
        assertThat(output).containsOnlyOnce("member 2 joins the new log").endsWith("all members match the log");
    }

    @Test
    void unreachableMemberNeedsChoiceAndJoinsLater() {
        loseLastWrite();
        log.failOver(new MemoryLog());
        start(ahead, second);
        assertThatThrownBy(() -> recover(0, false)).hasMessageContaining("--from=ID");
        assertThatThrownBy(() -> recover(1, false)).hasMessageContaining("--old-log-disabled");
        oldLogDisabled = true;
        recover(1, false);
        trim();
        start(third);
        assertRefuses(third, "a");
        recover(0, false);
        assertAllServe("a", "lost");
    }

    @Test
    void forkNeedsChoiceAndOtherSideKeepsItsData() {
        fork();
        start(ahead);
        assertThatThrownBy(() -> recover(1, false)).hasMessageContaining("member 2 may still use the old log");
        crash(second, third);
        oldLogDisabled = true;
        assertThatThrownBy(() -> recover(1, false)).hasMessageContaining("its log is not empty");
        log.failOver(new MemoryLog());
        crash(ahead);
        start(ahead, second, third);
        assertThatThrownBy(() -> recover(0, false)).hasMessageContaining("--from=ID");
        assertThat(output.getLast()).endsWith("writes since then: 2 on member 2, 1 on member 1");
        announced.clear();
        recover(2, false);
        trim();
        write(third, "z");
        assertThat(SimCluster.commandsOf(third)).containsExactly("a", "x", "y", "z");
        assertRefuses(ahead, "a", "lost");
        recover(2, false);
        assertThat(announced).as("only the first real run").containsExactlyInAnyOrder(1L, 2L, 3L);
    }

    @Test
    void choiceOfRewoundLogAnnouncesTheLoss() {
        fork();
        start(ahead);
        recover(2, false);
        assertThat(announced).containsExactly(2L, 3L, 1L);
    }

    @Test
    void memberOnAnotherEmptyLogDoesNotStartIt() {
        loseLastWrite();
        log.failOver(new MemoryLog());
        log.route(3, new MemoryLog());
        start(ahead, second, third);
        assertThatThrownBy(() -> recover(0, false)).hasMessageContaining("member 3: it does not see the new log");
        assertThat(log.content(3).end()).isZero();
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void reportsMemberThatServesFromOldLog() {
        loseLastWrite();
        MemoryLog old = log.content();
        log.failOver(new MemoryLog());
        start(ahead, second);
        oldLogDisabled = true;
        recover(1, false);
        outrunChecksums(ahead);
        log.route(3, old);
        start(third);
        assertThatThrownBy(() -> recover(0, false)).hasMessageContaining("different logs");
    }

    @Test
    void forkBesideServingMembersNeedsChoice() {
        fork();
        start(ahead);
        assertThatThrownBy(() -> recover(0, true)).hasMessageContaining("--from=ID");
        assertThatThrownBy(() -> recover(0, false)).hasMessageContaining("--from=ID");
        assertThat(output).noneMatch(line -> line.contains("remove it"));
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void lostKeyIsNotUsed(boolean rotation, boolean restart) {
        cluster.members().forEach(member -> encrypt(member, rotation));
        startLedBy(second);
        write(second, "a");
        crash(ahead, third);
        MemoryLog standby = log.content().copy();
        encrypt(ahead, true);
        ahead.configure(Map.of("key-generation", rotation ? "1" : "0"));
        start(ahead);
        crash(ahead);
        if (restart) {
            crash(second);
        }
        log.failOver(standby);
        if (restart) {
            start(second);
        }
        settle();
        encrypt(third, true);
        start(third);
        write(second, "b");
        write(third, "c");
        start(ahead);
        assertAllServe("a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stateWithoutChecksumsRefusesAnotherLog(boolean sawShortLog) {
        start(ahead, second, third);
        write(ahead, "a");
        crash(second, third);
        MemoryLog standby = log.content().copy();
        write(ahead, "lost");
        if (!sawShortLog) {
            ahead.node().compact(ahead.machine().persist());
        }
        settle();
        writeMany(ahead, 5000);
        eraseChecksums(ahead);
        crash(ahead);
        log.failOver(standby);
        if (sawShortLog) {
            start(ahead);
            crash(ahead);
        }
        start(second);
        writeMany(second, 6000);
        start(ahead);
        assertThat(serves(ahead)).isFalse();
        assertThat(ahead.node().trouble()).contains("does not match");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void interruptedJoinerStartsLogOnlyIfChosen(boolean chosen) {
        loseLastWrite();
        log.failOver(new MemoryLog());
        start(ahead, second, third);
        interruptAt = "member 2 joins the new log";
        assertThatThrownBy(() -> recover(0, false)).hasMessage("interrupted");
        interruptAt = "";
        crash(ahead, second, third);
        log.failOver(new MemoryLog());
        start(ahead, second, third);
        assertThat(log.content().end()).isZero();
        recover(chosen ? 2 : 0, false);
        write(third, "b");
        assertThat(SimCluster.commandsOf(second)).isEqualTo(chosen ? List.of("a", "b") : List.of("a", "lost", "b"));
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void memberThatSawShortLogRefusesUnprovenSnapshot() {
        loseLastWrite();
        start(ahead);
        crash(ahead);
        start(second, third);
        outrunChecksums(second);
        trim();
        start(ahead);
        assertRefuses(ahead, "a", "lost");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void formerPrimaryCausesNoLastingRefusal(boolean trimmed) {
        start(ahead, second, third);
        MemoryLog former = log.content().copy();
        write(ahead, "a");
        log.route(1, former);
        settle();
        assertRefuses(ahead, "a");
        crash(ahead);
        write(second, "b");
        if (trimmed) {
            trim();
        }
        log.route(1, log.content());
        start(ahead);
        assertThat(serves(ahead)).isTrue();
        assertThat(ahead.host().disk().exists(SimMember.DIRECTORY.resolve("too-short")))
                .isFalse();
    }

    @Test
    void keepsLookingForLostRecord() {
        MemoryLog original = log.content();
        fork();
        start(ahead);
        crash(ahead, second, third);
        log.failOver(new MemoryLog());
        start(ahead);
        log.failOver(original);
        settle();
        assertThat(serves(ahead)).isTrue();
    }

    @Test
    void batchingDoesNotLookLikeFork() {
        start(ahead, second, third);
        crash(third);
        write(ahead, "a");
        addFourth();
        start(third);
        crash(ahead, second, third);
        log.failOver(new MemoryLog());
        start(ahead, second, third);
        recover(0, false);
        assertAllServe("a");
    }

    @Test
    void addedMemberWithoutStateLeavesNewLogEmpty() {
        cluster.members().forEach(member -> encrypt(member, true));
        start(ahead, second, third);
        write(ahead, "a");
        addFourth();
        crash(ahead, second, third);
        SimMember added = cluster.join(4);
        encrypt(added, true);
        log.failOver(new MemoryLog());
        start(ahead, second, third, added);
        recover(0, false);
        write(added, "b");
        assertThat(SimCluster.commandsOf(added)).containsExactly("a", "b");
    }

    @Test
    void snapshotDoesNotEraseWriteAtIndexOfSkippedHeartbeat() {
        loseLastWrite();
        start(second, third);
        trim();
        crash(second, third);
        start(second, third);
        write(second, "x");
        trim();
        start(ahead);
        assertRefuses(ahead, "a", "lost");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 5000})
    void stateWithoutChecksumsServesAgainAfterWrongLog(int records) throws IOException {
        start(ahead, second, third);
        write(ahead, "a");
        eraseChecksums(ahead);
        crash(ahead);
        CheckpointFile file = new CheckpointFile(ahead.host().disk(), SimMember.DIRECTORY, new MemberIdentity(0xc1, 1));
        Checkpoint saved = file.open(ahead.machine().appliedIndex());
        file.save(saved.durable(saved.index(), saved.position(), 0));
        MemoryLog wrong = new MemoryLog();
        for (int i = 0; i < records; i++) {
            wrong.client().append(i, List.of(new byte[] {1}), new Answer<>());
        }
        log.route(1, wrong);
        start(ahead);
        assertThat(serves(ahead)).isFalse();
        crash(ahead);
        log.route(1, log.content());
        start(ahead);
        assertAllServe("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unprovenSnapshotCausesNoLastingRefusal(boolean proverIsDown) {
        startLedBy(second);
        MemoryLog former = log.content().copy();
        write(ahead, "a");
        log.route(1, former);
        settle();
        crash(ahead);
        log.route(1, log.content());
        write(second, "b");
        eraseChecksums(second);
        crash(second, third);
        start(second);
        start(third);
        write(second, "c");
        trim();
        if (proverIsDown) {
            crash(third);
            start(ahead);
            assertRefuses(ahead, "a");
            assertThat(ahead.node().trouble()).contains("restart this member");
            crash(ahead);
            start(third);
        }
        start(ahead);
        assertThat(serves(ahead)).isTrue();
        assertThat(SimCluster.commandsOf(ahead)).containsExactly("a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("full")
    void warnsOnlyOfUnprovenSnapshot(boolean proven) {
        start(ahead, second, third);
        write(ahead, "a");
        if (!proven) {
            eraseLineage(ahead);
        }
        crash(ahead);
        write(second, "b");
        if (proven) {
            outrunChecksums(second);
        } else {
            restartWithoutChecksums();
        }
        trim();
        Logger logger = (Logger) LoggerFactory.getLogger(StateTransfer.class);
        Level level = logger.getLevel();
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
        try {
            start(ahead);
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(level);
        }
        assertThat(serves(ahead)).isTrue();
        assertThat(lines.list)
                .filteredOn(line -> line.getMessage().startsWith("installing a snapshot whose sender cannot"))
                .hasSize(proven ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({"0xc1,true", "0xc2,false"})
    void shortTrimmedLogCountsAsLossOnlyInOwnCluster(long clusterId, boolean saved) {
        start(ahead, second, third);
        write(ahead, "a");
        crash(ahead);
        MemoryLog trimmed = heartbeats(clusterId, 20);
        trimmed.client().trim(15, new Answer<>());
        log.route(1, trimmed);
        start(ahead);
        assertRefuses(ahead, "a");
        assertThat(ahead.host().disk().exists(SimMember.DIRECTORY.resolve("too-short")))
                .isEqualTo(saved);
    }

    @Test
    void upgradedClusterRefusesUnprovenSnapshot() {
        start(ahead, second, third);

        write(ahead, "a");
        crash(ahead);
        write(second, "b");
        restartWithoutChecksums();
        trim();
        start(ahead);
        assertRefuses(ahead, "a");
    }

    @Test
    void memberThatRecoveryLeftOutCannotServeFromOldLog() {
        MemoryLog original = log.content();
        fork();
        crash(second, third);
        log.failOver(new MemoryLog());
        start(ahead, second, third);
        recover(2, false);
        crash(ahead);
        log.route(1, original);
        start(ahead);
        assertThat(serves(ahead)).isFalse();
        assertThat(ahead.node().trouble()).contains("no serving member uses this shared log", "missing: 2, 3");
    }

    @Test
    void runningMemberResumesWhenItsLogReturns() {
        MemoryLog original = log.content();
        fork();
        start(ahead);
        assertRefuses(ahead, "a", "lost");
        crash(second, third);
        log.failOver(original);
        settle();
        assertThat(serves(ahead)).isTrue();
    }

    @Test
    void recoveryCompletesMoveWithoutLostMember() {
        start(ahead, second, third);
        write(ahead, "a");
        crash(ahead, second, third);
        MemoryLog copy = log.content().copy();
        List.of(ahead, second).forEach(member -> log.configure(member.id(), "copy", copy));
        start(ahead, second);

        assertThatThrownBy(() -> recover(1, false)).hasMessageContaining("--old-log-disabled");
        oldLogDisabled = true;
        recover(1, false);

        write(second, "b");
        assertThat(SimCluster.commandsOf(ahead)).containsExactly("a", "b");
    }

    @Test
    void recoveryAdmitsOnlyRemainingFounder() {
        start(ahead);
        assertThat(serves(ahead)).isFalse();
        oldLogDisabled = true;
        recover(1, false);
        write(ahead, "a");
    }

    @Test
    void incompleteMoveCanBeReverted() {
        start(ahead, second, third);
        write(ahead, "a");
        crash(ahead, second, third);
        MemoryLog copy = log.content().copy();
        List.of(ahead, second).forEach(member -> log.configure(member.id(), "copy", copy));
        start(ahead, second);
        assertThat(serves(ahead)).isFalse();
        crash(ahead, second);
        log.configure(1, "", log.content());
        start(ahead);
        assertThat(serves(ahead)).isTrue();
    }

    @Test
    void provenSnapshotLiftsMismatch() {
        start(ahead, second, third);
        write(ahead, "a");
        crash(ahead);
        log.route(1, heartbeats(0xc2, 5000));
        start(ahead);
        assertRefuses(ahead, "a");
        crash(ahead);
        write(second, "b");
        trim();
        log.route(1, log.content());
        start(ahead);
        assertThat(serves(ahead)).isTrue();
        assertThat(SimCluster.commandsOf(ahead)).containsExactly("a", "b");
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void unprovenSnapshotDoesNotLiftMismatch() {
        fork();
        start(ahead);
        crash(ahead);
        outrunChecksums(second);
        trim();
        start(ahead);
        assertRefuses(ahead, "a", "lost");
    }

    private static MemoryLog heartbeats(long clusterId, int count) {
        MemoryLog content = new MemoryLog();
        for (int i = 0; i < count; i++) {
            byte[] mark = new LogRecord(RecordKind.MARK, new Writer(7, 1), i, clusterId).encode();
            content.client().append(i, List.of(mark), new Answer<>());
        }
        return content;
    }

    /** An empty entry commits the erased notes, so the state looks like that of an earlier release. */
    private static void eraseChecksums(SimMember member) {
        RecordingMachine state = member.machine();
        for (int slot = 0; slot < EngineNotes.SLOTS; slot++) {
            state.notes().orElseThrow().put(slot, new byte[0]);
        }
        state.apply(List.of(
                new Entry(state.appliedIndex() + 1, member.node().status().term(), new byte[0])));
    }

    /** Leaves the state of an old build, which has a checksum of its last entry, but no lineage. */
    private static void eraseLineage(SimMember member) {
        EngineNotes notes = member.machine().notes().orElseThrow();
        int index = (int) member.machine().appliedIndex() + 1;
        int perNote = 32;
        for (int slot = 0; slot < EngineNotes.SLOTS; slot++) {
            notes.put(slot, new byte[0]);
        }
        ByteBuffer checksums =
                ByteBuffer.allocate(Long.BYTES + perNote * Integer.BYTES).putLong(index / perNote);
        notes.put(
                index / perNote,
                checksums
                        .putInt(Long.BYTES + index % perNote * Integer.BYTES, 7)
                        .array());
        member.machine().apply(List.of(new Entry(index, member.node().status().term(), new byte[0])));
    }

    /** Makes the two other members look as if an earlier release had applied their entries. */
    private void restartWithoutChecksums() {
        List.of(second, third).forEach(LogLossTest::eraseChecksums);
        crash(second, third);
        start(second, third);
    }

    private void addFourth() {
        ahead.node().change(SimCluster.change(MemberChange.Kind.ADD_VOTER, 4), new Answer<>());
        settle();
    }

    private static void encrypt(SimMember member, boolean on) {
        member.host().disk().setSealing(new SimSealing(new SplittableRandom(member.id()), on, "key"));
    }

    private void outrunChecksums(SimMember member) {
        writeMany(member, StateChecksums.SIZE + 2000);
    }

    private void writeMany(SimMember member, int count) {
        for (int i = 1; i <= count; i++) {
            cluster.propose(member, "filler " + i);
            if (i % 1000 == 0) {
                simulation.runFor(Duration.ofSeconds(1));
            }
        }
        settle();
    }

    /** Leaves all members down, and one of them with a write that the log has lost. */
    private void loseLastWrite() {
        start(ahead, second, third);
        write(ahead, "a");
        crash(second, third);
        MemoryLog standby = log.content().copy();
        write(ahead, "lost");
        crash(ahead);
        log.failOver(standby);
    }

    private void fork() {
        loseLastWrite();
        start(second, third);
        write(second, "x");
        write(second, "y");
    }

    /** Lets heartbeats push all writes out of the log. */
    private void trim() {
        long end = log.content().end();
        cluster.members().stream()
                .filter(SimMember::isRunning)
                .forEach(member -> member.node().compact(member.machine().persist()));
        simulation.runUntil(
                "the log is trimmed",
                () -> log.content().end() - log.content().size() > end + 100,
                Duration.ofMinutes(10));
    }

    private void startLedBy(SimMember leader) {
        start(ahead, second, third);
        cluster.awaitLeader().node().transferLeader(leader.id(), new Answer<>());
        simulation.runUntil("the transfer ends", leader::leads, SimCluster.PATIENCE);
    }

    private void start(SimMember... members) {
        List.of(members).forEach(SimMember::start);
        settle();
    }

    /** The stores keep all entries, and the engines are not told. */
    private static void crash(SimMember... members) {
        for (SimMember member : members) {
            member.machine().persist();
            member.crash();
        }
    }

    private void write(SimMember member, String command) {
        settle();
        cluster.proposeAndAwait(member, command);
        settle();
    }

    private void settle() {
        simulation.runFor(Duration.ofSeconds(10));
    }

    private boolean serves(SimMember member) {
        Answer<Long> barrier = new Answer<>();
        member.node().readBarrier(barrier);
        simulation.runUntil("the read ends", barrier::isAnswered, SimCluster.PATIENCE);
        return barrier.failure() == null;
    }

    private void assertAllServe(String... commands) {
        for (SimMember member : cluster.members()) {
            assertThat(serves(member)).isTrue();
            assertThat(SimCluster.commandsOf(member)).containsExactly(commands);
            assertThat(member.host().meters().value("quoin_shared_log_mismatch"))
                    .isZero();
            assertThat(member.host().meters().value("quoin_shared_log_records"))
                    .isBetween(log.content().size() - 5.0, log.content().size() + 5.0);
        }
    }

    private void assertRefuses(SimMember member, String... commands) {
        assertThat(serves(member)).isFalse();
        assertThat(member.node().trouble()).contains("it has lost records", "quoin recover-log");
        assertThat(member.host().meters().value("quoin_shared_log_mismatch")).isOne();
        assertThat(SimCluster.commandsOf(member)).containsExactly(commands);
    }

    private void recover(long source, boolean dryRun) {
        new SharedLogEngineProvider().recoverLog(new LogRecovery() {
            @Override
            public Map<Long, String> members() {
                return new TreeMap<>(Map.of(1L, "m1", 2L, "m2", 3L, "m3"));
            }

            @Override
            public long source() {
                return source;
            }

            @Override
            public boolean isOldLogDisabled() {
                return oldLogDisabled;
            }

            @Override
            public boolean isDryRun() {
                return dryRun;
            }

            @Override
            public byte[] call(long member, String method, byte[] request) {
                URI url = URI.create("http://m" + member);
                cluster.network().locate(url, member);
                Answer<byte[]> response = new Answer<>();
                toolPeers.call(url, method, request, response);
                simulation.runUntil("a response", response::isAnswered, SimCluster.PATIENCE);
                if (response.failure() != null) {
                    throw new ClusterException(response.failure(), response.message());
                }
                return response.result();
            }

            @Override
            public void announceLoss(long member) {
                announced.add(member);
            }

            @Override
            public void pause() {
                simulation.runFor(Duration.ofSeconds(1));
            }

            @Override
            public void print(String line) {
                output.add(line);
                if (line.equals(interruptAt)) {
                    throw new IllegalStateException("interrupted");
                }
            }
        });
    }
}
