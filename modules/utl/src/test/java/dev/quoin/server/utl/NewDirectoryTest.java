package dev.quoin.server.utl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.data.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a directory is created atomically. */
class NewDirectoryTest {
    @TempDir
    Path dir;

    private static List<String> names(Path of) throws IOException {
        try (Stream<Path> files = Files.list(of)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Test
    void appearsOnlyAfterFinish() throws IOException {
        Path target = dir.resolve("data");
        try (NewDirectory fresh = NewDirectory.at("--data-dir", target)) {
            Files.writeString(fresh.path().resolve("file"), "content");
            assertThat(target).doesNotExist();
            fresh.finish();
        }
        assertThat(target.resolve("file")).hasContent("content");
        assertThat(names(dir)).containsExactly("data");
    }

    @Test
    void leavesNothingAfterFailure() throws IOException {
        try (NewDirectory fresh = NewDirectory.at("--data-dir", dir.resolve("data"))) {
            Files.writeString(fresh.path().resolve("file"), "content");
        }
        assertThat(names(dir)).isEmpty();
    }

    @Test
    void publishesNothingThatIsWrittenAfterSignal() throws IOException {
        try (NewDirectory fresh = NewDirectory.at("--data-dir", dir.resolve("data"))) {
            Files.writeString(fresh.path().resolve("first"), "content");
            fresh.abandon();
            Files.createDirectories(fresh.path().resolve("second"));
            assertThatThrownBy(fresh::finish).hasMessage("stopped by a signal");
        }
        assertThat(names(dir)).isEmpty();
    }

    /** The directory may be a mount point. */
    @Test
    void anEmptyFolderIsFilled() throws IOException {
        Path target = Files.createDirectories(dir.resolve("data").resolve("lost+found"))
                .getParent();
        try (NewDirectory fresh = NewDirectory.at("--data-dir", target)) {
            Files.writeString(fresh.path().resolve("file"), "content");
            fresh.finish();
        }
        assertThat(names(target)).containsExactlyInAnyOrder("file", "lost+found");
        assertThatThrownBy(() -> NewDirectory.at("--data-dir", target))
                .isInstanceOf(ConfigException.class)
                .hasMessage("--data-dir " + target + " is not empty");
    }

    @Test
    void memberRefusesToStartOnUnfinishedTarget() throws IOException {
        Path target = dir.resolve("data");

        try (NewDirectory _ = NewDirectory.forMember("--to-dir", target)) {
            assertThatThrownBy(() -> DataDirectory.open(target).close()).hasMessageContaining(".data.unfinished");
            // A service manager may create the directory before it starts the member.
            Files.createDirectory(target);
            assertThatThrownBy(() -> DataDirectory.check(target)).hasMessageContaining(".data.unfinished");
        }

        assertThat(DataDirectory.check(target)).isEmpty();
    }

    @Test
    void removesLeftoversBesideTargetThatWasCreatedMeanwhile() throws IOException {
        Files.createDirectories(dir.resolve(".data.unfinished/member"));

        try (NewDirectory fresh = NewDirectory.at("--to-dir", Files.createDirectory(dir.resolve("data")))) {
            fresh.finish();
        }

        assertThat(names(dir)).containsExactly("data");
    }

    @Test
    void removesLeftoversOfInterruptedRun() throws IOException {
        Path left = Files.createDirectory(dir.resolve(".data.unfinished"));
        Files.writeString(left.resolve("half"), "");
        try (NewDirectory fresh = NewDirectory.at("--data-dir", dir.resolve("data"))) {
            assertThat(names(fresh.path())).isEmpty();
            fresh.finish();
        }
        assertThat(names(dir)).containsExactly("data");
    }
}
