package dev.quoin.tests.deployment;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What the container file makes of the built distribution, as a tree of folders.
 *
 * @param programs the folder with the programs that manifests call
 */
record Image(Path programs) {
    /** The folder of the files that this package tests. */
    static final Path DEPLOY = Path.of("../../deploy").toAbsolutePath().normalize();

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Makes it in a new folder. */
    static Image in(Path root) {
        Path distribution = ServerProgram.underTest().executable().getParent().getParent();
        new Command(List.of(DEPLOY.resolve("container/replay").toString(), distribution.toString(), root.toString()))
                .run("", PATIENCE)
                .expectSuccess();
        return new Image(root.resolve("usr/local/bin"));
    }
}
