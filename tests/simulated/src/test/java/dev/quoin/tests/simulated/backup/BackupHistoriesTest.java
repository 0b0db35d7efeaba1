package dev.quoin.tests.simulated.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.host.Sealing;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.Timeline;
import dev.quoin.backup.restore.AmbiguousTimelineException;
import dev.quoin.backup.restore.LaterWrites;
import dev.quoin.backup.restore.RestorePlan;
import dev.quoin.backup.restore.Target;
import dev.quoin.backup.restore.TimelineRange;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.testkit.archive.MemoryArchive;
import dev.quoin.testkit.host.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which history the tools choose after a total loss and after a downgrade. */
class BackupHistoriesTest {
    private final Simulation simulation = new Simulation(1);
    private final MemoryArchive archive = new MemoryArchive();
    private final BackupMember original = new BackupMember(simulation, "original", archive);

    @BeforeEach
    void write() {
        original.write(3);
    }

    private List<TimelineRange> ranges() throws IOException {
        return TimelineRange.all(new ObjectStore(archive, Sealing.NONE));
    }

    private Timeline newest() throws IOException {
        return ranges().getLast().timeline();
    }

    private BackupMember found(long directoryId, int writes) {
        BackupMember member = new BackupMember(simulation, "m" + directoryId, archive, directoryId);
        member.write(writes);
        return member;
    }

    /** Runs a cluster whose timeline records that it was restored from another. */
    private void restoreFrom(TimelineRange source) throws IOException {
        long parent = RestorePlan.of(List.of(source), Target.LATEST).historyId();
        found(9, 1);
        newest().recordRestore(new ClusterHistory(99, true, parent));
        simulation.runFor(Duration.ofSeconds(15));
    }

    private RestorePlan assertLatestIsNewest() throws IOException {
        RestorePlan plan = RestorePlan.of(ranges(), Target.LATEST);
        assertThat(plan.timeline().name()).isEqualTo(newest().name());
        return plan;
    }

    private void assertRefused(Target target) {
        assertThatThrownBy(() -> RestorePlan.of(ranges(), target)).isInstanceOf(AmbiguousTimelineException.class);
    }

    @Test
    void restoreSupersedesClustersThatWereFoundedAfterTheLoss() throws IOException {
        original.host.kill();
        found(2, 8).host.kill();
        found(3, 1).host.kill();
        assertRefused(Target.LATEST);
        restoreFrom(ranges().getFirst());

        assertThat(assertLatestIsNewest().warnings()).hasSize(2).allMatch(line -> line.startsWith("ignoring timeline"));
        assertRefused(new Target(Target.Kind.REVISION, 8));
    }

    @Test
    void findsLaterWritesOnlyInTheSameHistory() throws IOException {
        original.host.kill();
        TimelineRange own = ranges().getLast();
        RestorePlan plan = assertLatestIsNewest();
        found(2, (int) own.end().revision() + 1);
        TimelineRange other = ranges().getLast();
        TimelineRange withoutBase =
                new TimelineRange(other.timeline(), own.history(), List.of(), 0, other.end(), "", null, null);

        assertThat(LaterWrites.find(List.of(own, other), plan)).isEmpty();
        assertThat(LaterWrites.find(List.of(own, withoutBase), plan).orElseThrow())
                .contains("no complete base", "reaches revision " + other.end().revision());
    }

    @Test
    void trialRestoreDoesNotSupersedeAClusterThatRanForAnHour() throws IOException {
        original.host.kill();
        BackupMember successor = found(2, 1);
        simulation.runFor(Duration.ofHours(1));
        successor.write(1);
        successor.host.kill();
        restoreFrom(ranges().getFirst());

        assertRefused(Target.LATEST);
    }

    @Test
    void trialRestoreDoesNotSupersedeARunningCluster() throws IOException {
        original.host.kill();
        found(2, 1);
        restoreFrom(ranges().getFirst());

        assertRefused(Target.LATEST);
    }

    @Test
    void restoreDoesNotSupersedeAClusterThatRanBesideItsParent() throws IOException {
        BackupMember other = found(2, 1);
        original.write(1);
        original.host.kill();
        other.host.kill();
        restoreFrom(ranges().getFirst());

        assertRefused(Target.LATEST);
    }

    @Test
    void restoreOfTheRefoundedClusterDoesNotSupersedeTheOriginal() throws IOException {
        original.host.kill();
        found(2, 1).host.kill();
        restoreFrom(ranges().getLast());

        assertRefused(Target.LATEST);
    }

    @Test
    void timelineOfADowngradedClusterContinuesItsHistory() throws IOException {
        BackupMember downgraded = original.restart(archive, content -> new byte[0]);
        downgraded.write(2);
        downgraded.host.kill();
        newest().deleteHistory();

        assertThat(ranges()).hasSize(2);
        assertThat(assertLatestIsNewest().warnings()).anyMatch(line -> line.contains("without a history ID"));
        restoreFrom(ranges().getLast());
        assertLatestIsNewest();
    }

    @Test
    void clusterThatAnEarlierReleaseFoundedAgainIsAnotherHistory() throws IOException {
        original.host.kill();
        BackupMember refounded = found(1, 10).restart(archive, content -> new byte[0]);
        refounded.write(1);
        refounded.host.kill();
        for (TimelineRange range : ranges().subList(1, 3)) {
            range.timeline().deleteHistory();
        }

        assertRefused(Target.LATEST);
    }
}
