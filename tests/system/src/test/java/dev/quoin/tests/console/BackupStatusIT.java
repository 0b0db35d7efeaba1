package dev.quoin.tests.console;

import com.microsoft.playwright.Page;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Checks the backup status on the cluster page, and saves a screenshot of it to {@code target/pictures}. */
@ExtendWith(Fixtures.class)
class BackupStatusIT {
    @TempDir
    Path directory;

    @Test
    void showsAFailingAndThenAWorkingBackup() throws IOException {
        Path obstacle = Files.createFile(directory.resolve("archive"));
        try (Node node = NodeSpec.of(ServerProgram.underTest(), directory.resolve("member"))
                        .flag("--console", "true")
                        .flag("--backup-url", "file://" + obstacle)
                        .start();
                BrowserSession session = new BrowserSession(node.ports().clientUrl()).open("cluster")) {
            session.awaitText("Continuous backup has not reported a restorable point.");
            Files.delete(obstacle);
            session.awaitText("Continuous backup can restore up to revision 1");
            session.page().screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/pictures/backup.png")));
        }
    }
}
