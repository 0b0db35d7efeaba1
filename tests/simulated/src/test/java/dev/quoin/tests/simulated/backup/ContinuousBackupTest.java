package dev.quoin.tests.simulated.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.archive.Upload;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.Point;
import dev.quoin.backup.Segment;
import dev.quoin.backup.StateHash;
import dev.quoin.backup.restore.Replay;
import dev.quoin.backup.restore.RestorePlan;
import dev.quoin.backup.restore.Target;
import dev.quoin.backup.restore.TimelineRange;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.etcdformat.Backup;
import dev.quoin.core.etcdformat.EtcdFile;
import dev.quoin.core.etcdformat.Restored;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.membership.ClusterVersionSetRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.testkit.archive.MemoryArchive;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.SimSealing;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whole members against an archive in memory, and restores what they uploaded. */
class ContinuousBackupTest {
    @TempDir
    Path directory;

    private final Simulation simulation = new Simulation(1);
    private final FaultyArchive archive = new FaultyArchive();
    private final ObjectStore objects = new ObjectStore(archive, Sealing.NONE);
    private final BackupMember member = new BackupMember(simulation, "a", archive);

    private static final class FaultyArchive extends MemoryArchive {
        boolean rejectsWrites;
        boolean losesResponses;
        boolean lacksService;
        int deletionsLeft = Integer.MAX_VALUE;
        Consumer<String> onUpload = name -> {};

        @Override
        public Upload upload(String name) throws IOException {
            onUpload.accept(name);
            return super.upload(name);
        }

        @Override
        public void delete(String name) throws IOException {
            if (deletionsLeft == 0) {
                throw new IOException("timeout");
            }
            deletionsLeft--;
            super.delete(name);
        }

        @Override
        public boolean create(String name, byte[] content) throws IOException {
            if (lacksService) {
                throw new ServiceConfigurationError("no HTTP client");
            }
            boolean created = !rejectsWrites && super.create(name, content);
            if (rejectsWrites || losesResponses) {
                throw new IOException("timeout");
            }
            return created;
        }
    }

    private List<TimelineRange> ranges() throws IOException {
        return TimelineRange.all(objects);
    }

    private StateHash restore(List<TimelineRange> ranges, Target target) throws IOException {
        RestorePlan plan = RestorePlan.of(ranges, target);
        // The oldest base needs the longest replay.
        return restore(plan, plan.bases().getLast(), BackupMember::hash);
    }

    private <T> T restore(RestorePlan plan, Checkpoint base, Function<StorageBackend, T> result) throws IOException {
        Path file = Files.write(
                directory.resolve("base"),
                objects.open(plan.timeline().baseName(base)).readAllBytes());
        try (StorageBackend backend = NodeFixture.emptyBackend();
                EtcdFile snapshot = EtcdFile.open(file, Backup.TRAILER)) {
            Restored.fill(snapshot, backend, NodeFixture.FOUNDERS, 0, bytes -> {});
            try (Replay replay = new Replay(SimHost.alone(1), backend, plan.timeline(), base, plan.lastSegment())) {
                replay.advanceTo(plan.point(), index -> {});
            }
            return result.apply(backend);
        }
    }

    private StateHash restore(Target target) throws IOException {
        return restore(ranges(), target);
    }

    private void assertLatestIsLive() throws IOException {
        assertThat(restore(Target.LATEST)).isEqualTo(BackupMember.hash(member.backend));
    }

    private Target now() {
        return new Target(Target.Kind.TIME, member.host.clock().wallMillis());
    }

    @Test
    void restoresEveryPointByTimeAndByRevision() throws IOException {
        member.write(1);
        Map<Target, StateHash> expected = new LinkedHashMap<>();
        for (int i = 1; i <= 20; i++) {
            member.call(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder()
                            .setID(i)
                            .setTTL(i % 2 == 0 ? 1 : 1000)
                            .build());
            member.call(
                    EtcdMethods.AUTH_ROLE_ADD,
                    AuthRoleAddRequest.newBuilder().setName("role" + i).build());
            member.put("key" + i % 3, "value" + i);
            expected.put(new Target(Target.Kind.REVISION, i + 2), BackupMember.hash(member.backend));
            member.call(
                    EtcdMethods.KV_COMPACT,
                    CompactionRequest.newBuilder().setRevision(i).build());
            simulation.runFor(Duration.ofSeconds(5));
            expected.put(now(), BackupMember.hash(member.backend));
            simulation.runFor(Duration.ofMillis(2));
        }
        simulation.runFor(Duration.ofSeconds(15));
        assertThat(ranges().getFirst().bases()).hasSizeGreaterThan(1);
        for (Map.Entry<Target, StateHash> point : expected.entrySet()) {
            assertThat(restore(point.getKey())).as("%s", point.getKey()).isEqualTo(point.getValue());
        }
        assertThatThrownBy(() -> restore(new Target(Target.Kind.REVISION, 1000)))
                .hasMessageContaining("revision 1000 is not in the archive");
    }

    @Test
    void continuesTheTimelineAfterWritesWithUnknownOutcome() throws IOException {
        member.write(2);
        archive.losesResponses = true;
        member.write(10);
        archive.losesResponses = false;
        member.write(2);
        assertThat(ranges()).hasSize(1);
        assertLatestIsLive();
    }

    @Test
    void retriesAfterAPluginFailsToLoadAService() throws IOException {
        archive.lacksService = true;
        member.write(2);
        archive.lacksService = false;
        member.write(2);

        assertLatestIsLive();
    }

    @Test
    void recordsAGapAndTakesABaseAfterTheBufferOverflows() throws IOException {
        member.write(2);
        archive.rejectsWrites = true;
        member.write(1);
        Target inGap = now();
        for (int i = 0; i < 5; i++) {
            member.put("big" + i, "x".repeat(BackupMember.BUFFER_BYTES / 3));
        }
        archive.rejectsWrites = false;
        member.write(5);
        assertThat(ranges())
                .extracting(TimelineRange::origin)
                .containsExactly("first backup", "gap: the buffer overflowed");
        assertThat(member.host.meters().value("quoin_backup_gaps_total")).isEqualTo(1);
        assertThatThrownBy(() -> restore(inGap)).hasMessageContaining("is not in the archive");
        assertLatestIsLive();
    }

    @Test
    void keepsTwoLiveClustersWithOneIdApart() throws IOException {
        member.write(2);
        BackupMember twin = new BackupMember(simulation, "b", archive);
        for (int i = 0; i < 3; i++) {
            twin.write(4);
            member.write(2);
        }
        List<TimelineRange> ranges = ranges();
        assertThat(ranges).hasSize(2);
        assertThat(restore(ranges.subList(0, 1), Target.LATEST)).isEqualTo(BackupMember.hash(member.backend));
        assertThat(restore(ranges.subList(1, 2), Target.LATEST)).isEqualTo(BackupMember.hash(twin.backend));
        assertThatThrownBy(() -> restore(Target.LATEST)).hasMessageContaining("--timeline");
    }

    @Test
    void stopsWritingWhenAnotherUploaderIsAheadAndRetentionHasFreedItsSegment() throws IOException {
        member.write(2);
        TimelineRange before = ranges().getFirst();
        member.host.pause();
        Segment foreign = before.timeline().segment(before.lastSegment());
        before.timeline()
                .create(
                        before.lastSegment() + 1000,
                        new Segment(
                                1,
                                2,
                                foreign.end(),
                                new Point(999, 999, foreign.end().time()),
                                3,
                                2,
                                "",
                                "",
                                ByteBuffer.allocate(0)));
        simulation.runFor(BackupMember.RETENTION);
        member.host.resume();
        member.write(5);

        assertThat(before.timeline().oldest()).doesNotContain(before.lastSegment() + 2);
        assertThat(before.timeline().bases()).isEqualTo(before.bases());
        assertThatThrownBy(() -> RestorePlan.of(ranges(), Target.LATEST))
                .hasMessageContaining("reaches a higher revision");
        assertThat(restore(List.of(ranges().getLast()), Target.LATEST)).isEqualTo(BackupMember.hash(member.backend));
    }

    @Test
    void doesNotClaimIdleTimeWithoutAQuorum() throws IOException {
        member.write(1);
        member.log().holdBarriers();
        long isolated = now().value();
        simulation.runFor(Duration.ofSeconds(30));
        assertThat(ranges().getFirst().end().time()).isLessThanOrEqualTo(isolated);
        member.log().releaseBarriers();
        simulation.runFor(Duration.ofSeconds(11));
        assertThat(ranges().getFirst().end().time()).isGreaterThan(isolated + 30_000);
    }

    @Test
    void keepsTimesMonotonicIfTheClockJumpsBack() throws IOException {
        member.write(3);
        Target before = new Target(Target.Kind.TIME, ranges().getFirst().end().time());
        StateHash expected = BackupMember.hash(member.backend);
        member.host.skewWallClock(-3_600_000);
        member.write(3);
        assertThat(restore(before)).isEqualTo(expected);
        assertLatestIsLive();
    }

    @Test
    void retentionKeepsEveryPointOfItsPeriodAndDeletesTheRest() throws IOException {
        member.write(2);
        member.host.kill();
        simulation.runFor(BackupMember.RETENTION.multipliedBy(2));
        BackupMember next = new BackupMember(simulation, "b", archive);
        next.write(100);
        assertThat(restore(ranges().subList(0, 1), Target.LATEST)).isEqualTo(BackupMember.hash(member.backend));

        next.write(200);
        Target oldest = now();
        StateHash expected = BackupMember.hash(next.backend);
        simulation.runFor(BackupMember.RETENTION);
        assertThat(ranges()).hasSize(1);
        assertThat(ranges().getFirst().timeline().oldest().getFirst()).isGreaterThan(100);
        assertThat(restore(oldest)).isEqualTo(expected);
    }

    @Test
    void retentionSurvivesAClockThatJumpsAhead() throws IOException {
        member.write(250);
        Target recent = now();
        simulation.runFor(Duration.ofMillis(2));
        StateHash expected = BackupMember.hash(member.backend);
        member.write(70);

        member.host.skewWallClock(Duration.ofDays(365).toMillis());
        member.write(10);
        member.host.skewWallClock(Duration.ofDays(730).toMillis());
        simulation.runFor(Duration.ofSeconds(15));

        assertThat(restore(recent)).isEqualTo(expected);
    }

    @Test
    void doesNotReportATimelineAsDamagedWhileRetentionDeletesIt() throws IOException {
        member.write(20);
        member.host.kill();
        TimelineRange ended = ranges().getFirst();
        archive.deletionsLeft = 5;
        new BackupMember(simulation, "b", archive).write(400);

        assertThat(ranges().getFirst().bases()).isEmpty();
        assertThat(ranges())
                .hasSize(2)
                .allSatisfy(range -> assertThat(range.problem()).isNull());
        assertThat(ended.timeline().startsAfter(ended.bases().getFirst())).isTrue();
    }

    @Test
    void restoresTheSameClusterStateFromEveryBase() throws IOException {
        member.write(1);
        ClusterVersionSetRequest raise = StateRules.raising(
                ClusterVersionSetRequest.newBuilder().setVer("3.7.0").build());
        member.log()
                .propose(
                        InternalRaftRequest.newBuilder()
                                .setClusterVersionSet(raise)
                                .build()
                                .toByteArray(),
                        Priority.NORMAL,
                        reason -> {});
        member.write(70);
        RestorePlan plan = RestorePlan.of(ranges(), Target.LATEST);
        Function<StorageBackend, List<Object>> state = backend -> {
            try (ReadView view = backend.openView()) {
                return List.of(new StateRules(view).areNewest(), ClusterTable.version(view));
            }
        };

        assertThat(plan.bases()).hasSize(2);
        assertThat(restore(plan, plan.bases().getLast(), state))
                .isEqualTo(restore(plan, plan.bases().getFirst(), state));
    }

    @Test
    void namesEveryMissingSegmentInsteadOfRestoringLess() throws IOException {
        member.write(5);
        TimelineRange range = ranges().getFirst();
        for (long number = 0; number <= range.lastSegment(); number++) {
            boolean needed = number == range.lastSegment()
                    || range.timeline().segment(number).commands().next();
            String name = range.timeline().segmentName(number);
            byte[] content = archive.objects().remove(name);
            if (needed) {
                assertThatThrownBy(() -> restore(Target.LATEST)).hasMessageContaining(name + " is missing");
            }
            archive.objects().put(name, content);
        }
    }

    @Test
    void replacesADeletedBase() throws IOException {
        member.write(2);
        TimelineRange range = ranges().getFirst();
        String base = range.timeline().baseName(range.bases().getFirst());
        archive.objects().remove(base);
        assertThatThrownBy(() -> restore(Target.LATEST)).hasMessageContaining(base + " is missing");
        member.write(70);
        assertLatestIsLive();
    }

    @Test
    void reportsAMissingSegmentWithinAMinuteAndTakesABase() throws IOException {
        member.write(5);
        TimelineRange range = ranges().getFirst();
        archive.objects().remove(range.timeline().segmentName(2));
        member.write(40);

        assertThat(member.host.meters().value("quoin_backup_damage_total")).isEqualTo(1);
        RestorePlan plan = RestorePlan.of(ranges(), Target.LATEST);
        StateHash restored = restore(plan, plan.bases().getFirst(), BackupMember::hash);
        assertThat(restored).isEqualTo(BackupMember.hash(member.backend));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsATruncatedObjectWithinAMinuteAndTakesABase(boolean base) throws IOException {
        member.write(5);
        TimelineRange range = ranges().getFirst();
        String name = base
                ? range.timeline().baseName(range.bases().getFirst())
                : range.timeline().segmentName(2);
        archive.objects().computeIfPresent(name, (key, content) -> Arrays.copyOf(content, content.length - 1));
        assertThatThrownBy(() -> RestorePlan.of(ranges(), Target.LATEST).readObjects(SimHost.alone(1), line -> {}))
                .hasMessageContaining(name);
        member.write(40);

        assertHealedOnce();
    }

    @Test
    void reportsARolledBackArchiveWithinAMinuteAndTakesABase() throws IOException {
        member.write(2);
        Map<String, byte[]> earlier = Map.copyOf(archive.objects());
        member.write(3);
        archive.objects().clear();
        archive.objects().putAll(earlier);
        member.write(35);

        assertHealedOnce();
    }

    private void assertHealedOnce() throws IOException {
        assertThat(member.host.meters().value("quoin_backup_damage_total")).isEqualTo(1);
        RestorePlan plan = RestorePlan.of(ranges(), Target.LATEST);
        StateHash restored = restore(plan, plan.readObjects(SimHost.alone(1), line -> {}), BackupMember::hash);
        assertThat(restored).isEqualTo(BackupMember.hash(member.backend));
    }

    @Test
    void takesBasesAndReportsNoFutureTimeAfterTheClockWasAhead() throws IOException {
        member.write(3);
        member.host.skewWallClock(-Duration.ofDays(1).toMillis());
        member.write(70);

        assertThat(ranges().getFirst().bases()).hasSize(2);
        assertThat(member.host.meters().value("quoin_backup_restorable_timestamp_seconds"))
                .isLessThanOrEqualTo(now().value() / 1000.0);
    }

    @Test
    void adoptsATimelineThatRecordsNoHistory() throws IOException {
        member.write(2);
        archive.rejectsWrites = true;
        member.write(1);
        ranges().getFirst().timeline().deleteHistory();
        archive.rejectsWrites = false;
        member.write(5);

        assertThat(ranges()).hasSize(1);
        assertThat(ranges().getFirst().history()).isNotNull();
        assertLatestIsLive();
    }

    @Test
    void neitherAdoptsNorExpiresAnUnmarkedTimelineThatIsAhead() throws IOException {
        member.write(5);
        member.host.kill();
        ranges().getFirst().timeline().deleteHistory();
        BackupMember refounded = new BackupMember(simulation, "b", archive);
        simulation.runFor(Duration.ofSeconds(5));
        assertLatestIsLive();

        refounded.write(400);
        assertThat(refounded.host.meters().value("quoin_backup_foreign_timelines"))
                .isEqualTo(1);
        assertThatThrownBy(() -> restore(Target.LATEST)).hasMessageContaining("several histories");
        Target onlyInRefounded = new Target(Target.Kind.REVISION, 400);
        assertThatThrownBy(() -> restore(onlyInRefounded)).hasMessageContaining("several histories");
        assertThat(restore(ranges().subList(0, 1), Target.LATEST)).isEqualTo(BackupMember.hash(member.backend));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neverExpiresTheUnmarkedTimelineOfASmallerTwin(boolean bufferOverflows) throws IOException {
        member.write(2);
        member.host.kill();
        ranges().getFirst().timeline().deleteHistory();
        archive.rejectsWrites = true;
        BackupMember twin = new BackupMember(simulation, "b", archive);
        twin.write(10);
        if (bufferOverflows) {
            for (int i = 0; i < 5; i++) {
                twin.put("big" + i, "x".repeat(BackupMember.BUFFER_BYTES / 3));
            }
        }
        archive.rejectsWrites = false;
        twin.write(400);

        assertThat(restore(ranges().subList(0, 1), Target.LATEST)).isEqualTo(BackupMember.hash(member.backend));
        if (bufferOverflows) {
            assertThat(RestorePlan.of(ranges(), Target.LATEST).warnings())
                    .anyMatch(warning -> warning.contains("may belong to another cluster"));
        } else {
            assertThatThrownBy(() -> restore(Target.LATEST)).hasMessageContaining("several histories");
        }
    }

    @Test
    void keepsEarlierTimelinesWhileACopyWritesToTheArchive() throws IOException {
        member.write(2);
        StateHash first = BackupMember.hash(member.backend);
        archive.rejectsWrites = true;
        for (int i = 0; i < 5; i++) {
            member.put("big" + i, "x".repeat(BackupMember.BUFFER_BYTES / 3));
        }
        archive.rejectsWrites = false;
        member.write(10);
        BackupMember copy = new BackupMember(simulation, "b", archive);
        for (int i = 0; i < 20; i++) {
            member.write(10);
            copy.write(10);
        }

        assertThat(ranges().stream().map(TimelineRange::historyName).distinct()).hasSize(1);
        assertThat(ranges()).hasSize(3);
        assertThat(restore(ranges().subList(0, 1), Target.LATEST)).isEqualTo(first);
        assertThat(copy.host.meters().value("quoin_backup_foreign_timelines")).isEqualTo(1);
    }

    @Test
    void refusesALaterTimelineOfACopyAfterTheOriginalIsLost() throws IOException {
        member.write(2);
        BackupMember copy = new BackupMember(simulation, "b", archive);
        for (int i = 0; i < 2; i++) {
            member.write(5);
            copy.write(5);
        }
        member.close();
        copy.write(10);
        archive.rejectsWrites = true;
        for (int i = 0; i < 5; i++) {
            copy.put("big" + i, "x".repeat(BackupMember.BUFFER_BYTES / 3));
        }
        archive.rejectsWrites = false;
        copy.write(10);

        assertThat(ranges()).hasSize(3);
        assertThatThrownBy(() -> RestorePlan.of(ranges(), Target.LATEST))
                .hasMessageContaining("two copies of the cluster")
                .hasMessageContaining(ranges().getFirst().timeline().name())
                .hasMessageContaining(ranges().getLast().timeline().name());
        assertThat(restore(ranges().subList(2, 3), Target.LATEST)).isEqualTo(BackupMember.hash(copy.backend));
    }

    @Test
    void ignoresInvalidNamesAmongTheRecordsOfAHistory() throws IOException {
        member.write(1);
        TimelineRange range = ranges().getFirst();
        archive.objects().put(range.timeline().name() + "/history/0-0.gz", new byte[0]);

        assertThat(range.timeline().history()).isNotNull().isEqualTo(range.history());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void continuesTheTimelineAfterRestartsWithoutWrites(boolean encrypted) throws IOException {
        member.host.disk().setSealing(new SimSealing(new SplittableRandom(1), encrypted, "a"));
        member.write(2);
        BackupMember second = member.restart(archive, content -> content);
        second.write(0);
        second.restart(archive, content -> content).write(2);

        assertThat(ranges()).hasSize(1);
        assertLatestIsLive();
    }

    /** The missing command does not change the revision. The second timeline has no commands at the next restart. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void recordsOneGapIfACommandWasNotUploadedBeforeARestart(int idleSeconds) throws IOException {
        member.write(2);
        archive.rejectsWrites = true;
        member.call(
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName("role").build());
        simulation.runFor(Duration.ofSeconds(idleSeconds));
        archive.rejectsWrites = false;
        BackupMember second = member.restart(archive, content -> content);
        second.write(idleSeconds == 0 ? 1 : 0);
        second.restart(archive, content -> content).write(2);

        assertThat(ranges())
                .extracting(TimelineRange::origin)
                .containsExactly("first backup", "gap: the member restarted");
        assertLatestIsLive();
    }

    @Test
    void ignoresADamagedRecordOfTheLastCommand() throws IOException {
        member.write(2);
        member.restart(archive, content -> {
                    content[content.length - 1] ^= 1;
                    return content;
                })
                .write(2);

        assertThat(ranges()).hasSize(2);
        assertLatestIsLive();
    }

    @Test
    void copiedMemberDoesNotContinueTheTimelineOfTheOriginal() throws IOException {
        member.write(2);
        StateHash original = BackupMember.hash(member.backend);
        BackupMember copy = member.restartAt(2, archive, content -> content);
        copy.write(2);
        copy.restartAt(2, archive, content -> content).write(2);

        assertThat(ranges())
                .extracting(TimelineRange::origin)
                .containsExactly("first backup", "gap: the data directory was copied or moved");
        assertThat(restore(ranges().subList(0, 1), Target.LATEST)).isEqualTo(original);
    }

    @Test
    void copyExpiresOnlyItsOwnTimelinesWhileTheOriginalIsStopped() throws IOException {
        member.write(2);
        StateHash original = BackupMember.hash(member.backend);
        String name = ranges().getFirst().timeline().name();
        BackupMember copy = member.restartAt(2, archive, content -> content);
        copy.write(2);
        archive.rejectsWrites = true;
        for (int i = 0; i < 5; i++) {
            copy.put("big" + i, "x".repeat(BackupMember.BUFFER_BYTES / 3));
        }
        archive.rejectsWrites = false;
        copy.write(2);
        assertThat(ranges()).hasSize(3);
        String last = ranges().getLast().timeline().name();
        copy.write(600);

        assertThat(ranges()).extracting(range -> range.timeline().name()).containsExactly(name, last);
        assertThat(restore(ranges().subList(0, 1), Target.LATEST)).isEqualTo(original);
    }

    /** Google Cloud Storage and Cloudflare R2 throttle faster writes to one name. */
    @Test
    void replacesTheHeadLessThanOncePerSecond() {
        List<Long> times = new ArrayList<>();
        archive.onUpload = name -> {
            if (name.endsWith("/head.gz")) {
                times.add(now().value());
            }
        };
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 100; i++) {
            member.put("key", "value");
            simulation.runFor(Duration.ofMillis(random.nextInt(3000)));
        }

        assertThat(times).hasSizeGreaterThan(20);
        for (int i = 1; i < times.size(); i++) {
            assertThat(times.get(i) - times.get(i - 1)).isGreaterThan(1000);
        }
    }
}
