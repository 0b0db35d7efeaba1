package dev.quoin.packages;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** Runs commands to completion and locates the built packages. */
final class Shell {
    /** The timeout only guards against hangs. */
    private static final long PATIENCE_SECONDS = 240;

    private Shell() {}

    /**
     * Returns the package that was built for this machine and has the given file name suffix. Skips the test if there
     * is no such package, for example after an offline build.
     */
    static Path built(String ending) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("quoin.packages")))) {
            return files.filter(file -> file.toString().endsWith(ending) && isForThisMachine(file.toString()))
                    .max(Path::compareTo)
                    .map(file -> file.toAbsolutePath().normalize())
                    .orElseThrow(() -> new TestAbortedException("no package " + ending));
        }
    }

    private static boolean isForThisMachine(String file) {
        return System.getProperty("os.arch").equals("aarch64")
                ? file.contains("linux-aarch64") || file.endsWith("_arm64.deb")
                : file.contains("linux-x86_64") || file.endsWith("_amd64.deb");
    }

    static String script(String name) {
        return Path.of("src/test/scripts", name).toAbsolutePath().toString();
    }

    static boolean isRoot() throws IOException, InterruptedException {
        return run("id", "-u").strip().equals("0");
    }

    /** Returns a command's output. Fails if the command fails. */
    static String run(String... words) throws IOException, InterruptedException {
        Path output = Files.createTempFile("quoin-packages", ".out");
        try {
            ProcessBuilder command =
                    new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(output.toFile());
            command.environment().keySet().removeIf(name -> name.startsWith("ETCD_") || name.startsWith("QUOIN_"));
            Process process = command.start();
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
                throw new AssertionError(List.of(words) + " did not exit: " + Files.readString(output));
            }
            String said = Files.readString(output, StandardCharsets.UTF_8);
            if (process.exitValue() != 0) {
                throw new AssertionError(List.of(words) + " exited with code " + process.exitValue() + ": " + said);
            }
            return said;
        } finally {
            Files.delete(output);
        }
    }
}
