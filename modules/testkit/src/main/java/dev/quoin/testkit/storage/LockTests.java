package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Tests that a store has only one owner at a time. */
@Rule("Opening a store that is open in any process must fail with kind LOCKED, until its owner ends.")
public interface LockTests extends StorageFixture {
    /** A second owner in the same process is refused. */
    @Test
    default void secondOpenInThisProcessIsRefused() {
        try (StorageBackend backend = open()) {
            Records.commit(backend, 1, ONE, "k", "v");
            assertLocked();
            Records.commit(backend, 2, ONE, "k", "w");
        }
        try (StorageBackend backend = open()) {
            assertThat(Records.all(backend, ONE)).containsEntry("k", "w");
        }
    }

    /** A second owner in another process is refused until the first has died. */
    @Test
    default void secondOpenFromAnotherProcessIsRefused() throws Exception {
        Files.createDirectories(directory());
        try (ChildJvm child = ChildJvm.start(CrashChild.class, CrashChild.arguments(this, 1))) {
            assertThat(child.read()).isEqualTo("open 0");
            assertLocked();
            child.kill();
        }
        open().close();
    }

    /** After a second open in the same process is refused, the store stays locked against other processes. */
    @Test
    default void aRefusedOpenLeavesTheFirstItsLock() throws Exception {
        try (StorageBackend backend = open()) {
            assertLocked();
            try (ChildJvm child = ChildJvm.start(CrashChild.class, CrashChild.arguments(this, 1))) {
                assertThat(child.read())
                        .as("the result of opening the store in another process")
                        .isEqualTo("locked");
            }
            Records.commit(backend, 1, ONE, "k", "v");
        }
    }

    /** Opening fails if a regular file is in the directory's path. */
    @Test
    @Rule("An unusable directory must cause an error that names it.")
    default void fileInPlaceOfTheDirectoryIsRefused() throws IOException {
        Files.createDirectories(folder());
        var file = Files.writeString(folder().resolve("file"), "not a store");
        assertThatThrownBy(() -> open(file.resolve("store"), ONE))
                .isInstanceOfAny(StorageException.class, java.io.UncheckedIOException.class)
                .hasMessageContaining(file.toString());
    }

    private void assertLocked() {
        assertThatThrownBy(this::open)
                .isInstanceOfSatisfying(
                        StorageException.class, e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.LOCKED))
                .hasMessageContaining(directory().toString())
                .hasMessageNotContaining("\n");
    }
}
