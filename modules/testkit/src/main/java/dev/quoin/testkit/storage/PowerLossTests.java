package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests in which the machine loses power. Any subset of the pages written since the last sync may have reached the
 * disk, in any order. The tests copy the store's files just after a sync and again some commits later, and mix the two
 * copies page by page.
 *
 * <p>The tests assume that the store does not flush by itself between the two copies, which holds if it has little to
 * write.
 */
@Rule("After a crash at any moment, open must find the state of one complete commit, including everything "
        + "that was synced.")
public interface PowerLossTests extends StorageFixture {
    /** For each of several stores, takes one pair of copies and checks many random mixtures of their pages. */
    @Test
    default void anyMixtureOfPagesIsAWholeCommit() throws Exception {
        for (int seed = 21; seed < 25; seed++) {
            Path directory = folder().resolve("store-" + seed);
            try (StorageBackend backend = open(directory, ONE, TWO)) {
                CrashScript script = new CrashScript(seed);
                commit(backend, script, 25);
                backend.sync();
                commit(backend, script, 25);
                long synced = backend.sync();
                DirectoryImage before = DirectoryImage.read(directory);
                commit(backend, script, 10);
                DirectoryImage after = DirectoryImage.read(directory);
                for (int mixture = 0; mixture < 8; mixture++) {
                    Path target = folder().resolve("mixture-" + seed + "-" + mixture);
                    mix(before, after, new Random(seed * 100 + mixture)).write(target);
                    checkState(target, seed, synced, script.index());
                }
            }
        }
    }

    private static void commit(StorageBackend backend, CrashScript script, int commits) {
        for (int i = 0; i < commits; i++) {
            script.commitNext(backend);
        }
    }

    private void checkState(Path directory, long seed, long synced, long committed) {
        try (StorageBackend backend = open(directory, ONE, TWO);
                ReadView view = backend.openView()) {
            long index = backend.appliedIndex();
            assertThat(index).isBetween(synced, committed);
            CrashScript expected = CrashScript.at(seed, index);
            assertThat(Records.all(view, ONE)).as("first table at %d", index).isEqualTo(expected.table(ONE));
            assertThat(Records.all(view, TWO)).as("second table at %d", index).isEqualTo(expected.table(TWO));
        }
    }

    private static DirectoryImage mix(DirectoryImage before, DirectoryImage after, Random random) throws IOException {
        DirectoryImage mixed = after.onlyLinks();
        after.forEach((name, late) -> {
            byte[] early = before.files().get(name);
            if (early != null) {
                mixed.files().put(name, DirectoryImage.mix(early, late, random));
            } else if (random.nextBoolean()) {
                mixed.files().put(name, DirectoryImage.mix(new byte[0], late, random));
            }
        });
        // Simulate deletions that did not reach the disk.
        before.forEach((name, early) -> {
            if (!after.files().containsKey(name)) {
                mixed.files().put(name, early);
            }
        });
        return mixed;
    }
}
