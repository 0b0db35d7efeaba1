package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.crash.JavaCommand;
import dev.quoin.testkit.rule.Rule;
import dev.quoin.testkit.storage.DurabilityChild.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests crashes inside the backend's calls. On Linux, the kit observes the backend's system calls, and so knows which
 * data a power loss can destroy. On other systems, those tests are aborted with "durability was not checked".
 */
@Rule("After a crash at any moment, open must find the state of one complete commit, including everything "
        + "that was synced.")
public interface DurabilityTests extends StorageFixture {
    /** Crashes while the store is created, synced, reclaimed, closed and reopened. */
    @Test
    @Tag("full")
    @Tag("gate")
    default void survivesPowerLossAtEverySync() throws Exception {
        explore(Scenario.LIFECYCLE);
    }

    /** Crashes inside a sync of 24,000 rows and 5 MB, which an engine may be tempted to split. */
    @Test
    @Tag("full")
    @Tag("gate")
    default void survivesPowerLossInsideLargeSync() throws Exception {
        explore(Scenario.LARGE_SYNC);
    }

    /** Fails writes with {@code ENOSPC} and syncs with {@code EIO}. */
    @Test
    @Tag("full")
    @Tag("gate")
    @Rule("A sync that the disk fails must throw, with kind FULL if the disk is full, and must preserve synced "
            + "data.")
    default void reportsDiskErrorsAndKeepsSyncedData() throws Exception {
        explore(Scenario.DISK_ERRORS);
    }

    /** Fails the writes of a sync with {@code EDQUOT}, from each of several points on, and then lifts the quota. */
    @Test
    @Tag("full")
    @Tag("gate")
    @Rule("A store must not keep reporting kind FULL after its writes can succeed again. An error from which it cannot "
            + "recover must have kind IO.")
    default void recoversOrFailsAfterQuotaIsLifted() throws Exception {
        explore(Scenario.QUOTA);
    }

    /** Kills the process before an fsync, so that the next one recovers unsynced data. Then the power fails. */
    @Test
    @Tag("full")
    @Tag("gate")
    @Rule("durableIndex must not exceed the last durable commit, so open must sync the state that it recovers.")
    default void recoveredStateSurvivesPowerLoss() throws Exception {
        explore(Scenario.KILL_AT_FIRST_FSYNC, Scenario.KILL_AT_SECOND_FSYNC, Scenario.KILL_AT_FIRST_FSYNC);
    }

    /** Crashes after a checkpoint, and opens the copy. */
    @Test
    @Tag("full")
    @Tag("gate")
    @Rule("A checkpoint must be durable when the call returns.")
    default void checkpointSurvivesPowerLoss() throws Exception {
        assumeTrue(
                provider().capabilities().contains(StorageCapability.CHECKPOINT),
                "the backend does not declare CHECKPOINT");
        explore(Scenario.CHECKPOINT);
    }

    /** Crashes between a discard and the end of its sync. */
    @Test
    @Tag("full")
    @Tag("gate")
    @Rule("A crash that loses the commit of a discard() must leave the range intact.")
    default void lostDiscardLeavesRangeIntact() throws Exception {
        explore(Scenario.DISCARD);
    }

    /** Kills the process inside a large sync, on any operating system. The previous sync predicts the duration. */
    @Test
    @Tag("full")
    default void survivesKillInsideLargeSync() throws Exception {
        for (int percent : new int[] {30, 60}) {
            DirectoryImage.remove(directory());
            Files.createDirectories(directory());
            try (ChildJvm child = ChildJvm.start(LargeSyncChild.class, CrashChild.arguments(this, 0))) {
                await(child, "1");
                long start = System.nanoTime();
                await(child, "1");
                long duration = System.nanoTime() - start;
                await(child, "2");
                LockSupport.parkNanos(duration * percent / 100);
            }
            StorageBackendContext context = new StorageBackendContext(directory(), List.of(ONE, TWO));
            try (StorageBackend backend =
                    provider().openForReading(provider().configSpec().read(config()), context)) {
                new SyncScript(true).verify(backend, 1);
            }
            try (StorageBackend backend = open()) {
                new SyncScript(true).verify(backend, 1);
            }
        }
    }

    private static void await(ChildJvm child, String expected) throws IOException {
        for (String line = child.read(); !expected.equals(line); line = child.read()) {
            assertThat(line).as("the child process has ended").isNotNull();
        }
    }

    private void explore(Scenario... runs) throws Exception {
        Scenario scenario = runs[0];
        Path root = folder().resolve("disk");
        Path store = Files.createDirectories(root.resolve("store"));
        SyncScript script = new SyncScript(scenario == Scenario.LARGE_SYNC);
        boolean checkpoint = scenario == Scenario.CHECKPOINT;
        CrashExplorer explorer = new CrashExplorer(root, (copy, synced) -> {
            if (!checkpoint || synced > 0) {
                try (StorageBackend backend =
                        open(copy.resolve(checkpoint ? DurabilityChild.CHECKPOINT : "store"), ONE, TWO)) {
                    if (scenario == Scenario.DISCARD) {
                        DiscardScript.verify(backend, synced);
                    } else {
                        script.verify(backend, synced);
                    }
                }
            }
        });
        explorer.runInTurn(
                DurabilityChild.class,
                Stream.of(runs)
                        .map(run -> JavaCommand.arguments(
                                provider(), config(), store.toString(), Integer.toString(run.ordinal())))
                        .toList());
    }
}
