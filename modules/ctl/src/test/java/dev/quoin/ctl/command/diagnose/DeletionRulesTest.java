package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.diagnose.Hour.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.cost.KeyDeletion;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeletionRulesTest {
    private final Hour hour = new Hour();

    private static KeyDeletion.Builder emptied(String prefix, long keys, long revisions, long firstRevision) {
        return KeyDeletion.newBuilder()
                .setPrefix(ByteString.copyFromUtf8(prefix))
                .setKeys(keys)
                .setRevisions(revisions)
                .setFirstRevision(firstRevision)
                .setKeysBefore(keys);
    }

    private void record(int minute, KeyDeletion.Builder deletion) {
        hour.plantAll(minute, minute + 1, each -> each.getVitalsBuilder().addDeletions(deletion));
    }

    private void deleteAs(String user, int minute, KeyDeletion.Builder deletion) {
        record(minute, deletion);
        hour.add(
                minute,
                minute + 1,
                row(user, "DeleteRange", deletion.getPrefix().toStringUtf8(), deletion.getRevisions())
                        .setDeletedKeys(deletion.getKeys())
                        .setDeleteRevision(deletion.getFirstRevision()));
    }

    @Test
    void revertsEachDeletionFromTheRevisionJustBeforeIt() {
        deleteAs("cron", 20, emptied("/app/jobs/", 100, 1, 4));
        deleteAs("ann", 20, emptied("/app/conf/", 100, 1, 7));
        // The directories' sums include a key that was deleted on purpose at revision 2.
        record(20, emptied("/app/conf/", 101, 2, 2));
        record(20, emptied("/app/", 201, 3, 2));

        assertThat(hour.causes()).containsExactly("mass-deletion cron /app/jobs/", "mass-deletion ann /app/conf/");
        assertThat(hour.findings())
                .extracting(Finding::next)
                .containsExactly(
                        "quoinctl revert /app/jobs/ --to-revision=3 --only-deleted --dry-run",
                        "quoinctl revert /app/conf/ --to-revision=6 --only-deleted --dry-run");
    }

    @Test
    void reportsEachOfSeveralRangeDeletionsBelowKubernetes() {
        List<String> resources = List.of("pods", "secrets", "configmaps", "deployments");
        for (int i = 0; i < resources.size(); i++) {
            deleteAs("root", 20, emptied("/registry/" + resources.get(i) + "/", 1000, 1, 10 + i));
        }
        record(20, emptied("/registry/", 4000, 4, 10));

        assertThat(hour.findings()).hasSize(4);
    }

    @Test
    void comparesOnlyTheCountsOfOnePrefix() {
        deleteAs("ann", 20, emptied("/app/", 30, 30, 10).setKeysBefore(10_280).setKeysAfter(10_250));
        deleteAs("ann", 21, emptied("/app/a/", 25, 25, 50).setKeysBefore(125).setKeysAfter(100));

        assertThat(hour.causes()).isEmpty();
    }

    @Test
    void printsNoCommandForACompactedRevision() {
        deleteAs("ann", 20, emptied("/app/", 100, 1, 7));
        hour.plantAll(25, 60, minute -> minute.getVitalsBuilder().setCompactedRevision(7));

        assertThat(hour.findings())
                .singleElement()
                .extracting(Finding::next)
                .asString()
                .startsWith("Revision 6 is compacted");
    }

    @Test
    void suggestsNoRevertForKeysThatWereDeletedOneByOne() {
        deleteAs(
                "cleaner",
                20,
                emptied("/users/", 900, 900, 100).setKeysBefore(3000).setKeysAfter(2100));
        deleteAs("cleaner", 21, emptied("/users/", 2100, 2100, 1500));

        assertThat(hour.findings())
                .extracting(Finding::summary, Finding::next)
                .containsExactly(tuple(
                        "A mass deletion of 3,000 keys under /users/ by user cleaner at 10.0.0.1.",
                        "quoinctl diff /users/ 99"));
    }

    @Test
    void ignoresQueuesRoutineCleanupsAndKubernetes() {
        deleteAs("worker", 10, emptied("/jobs/", 120, 120, 100).setYoungKeys(120));
        deleteAs("worker", 12, emptied("/busy/", 9000, 9000, 1000).setKeysAfter(8500));
        deleteAs("", 14, emptied("/registry/pods/test/", 500, 500, 20_000));
        record(
                16,
                emptied("/registry/events/", 500, 1, 30_000).setLeasedKeys(500).setLease(7));
        record(18, emptied("/cache/", 500, 500, 40_000).setLeasedKeys(500));
        for (int minute = 20; minute < 60; minute += 10) {
            deleteAs("cron", minute, emptied("/tmp/", 400 + minute, 1, 50_000 + minute));
        }

        assertThat(hour.causes()).isEmpty();
    }

    @Test
    void namesTheOwnerOfALeaseThatTookKeysWithIt() {
        KeyDeletion.Builder deletion =
                emptied("/nodes/", 2500, 1, 9).setLeasedKeys(2500).setLease(255);
        record(20, deletion);
        hour.plant(
                2,
                20,
                21,
                minute -> minute.getVitalsBuilder()
                        .setDeletions(0, deletion.setLeaseUser("agent").setLeaseClient("10.0.0.7")));

        assertThat(hour.findings())
                .extracting(Finding::summary)
                .containsExactly(
                        "2,500 keys under /nodes/ were deleted, because lease ff of user agent at 10.0.0.7 ended.");
    }

    @Test
    void reportsOnceWhatALaggingMemberAppliesLater() {
        KeyDeletion.Builder deletion = emptied("/app/", 100, 1, 7);
        deleteAs("ann", 20, deletion);
        hour.plant(2, 25, 26, minute -> minute.getVitalsBuilder().addDeletions(deletion));

        assertThat(hour.causes()).containsExactly("mass-deletion ann /app/");
    }
}
