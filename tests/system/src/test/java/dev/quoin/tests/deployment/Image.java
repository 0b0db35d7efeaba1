package dev.quoin.tests.deployment;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The file system of the container image, reproduced in a local directory from the built distribution.
 *
 * @param programs the directory of the executables that manifests call
 */
record Image(Path programs) {
    /** The directory of the files under test. */
    static final Path DEPLOY = Path.of("../../deploy").toAbsolutePath().normalize();

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Creates the image layout in a new directory. */
    static Image in(Path root) {
        Path distribution = ServerProgram.underTest().executable().getParent().getParent();
        new Command(List.of(DEPLOY.resolve("container/replay").toString(), distribution.toString(), root.toString()))
                .run("", TIMEOUT)
                .expectSuccess();
        return new Image(root.resolve("usr/local/bin"));
    }
}
