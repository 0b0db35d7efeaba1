package dev.quoin.tests.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Writes the CPU seconds of each test class to {@code target/cpu-time}, on Linux. The figure covers this JVM and the
 * child processes that ended during the class. It assumes that a JVM runs one class at a time.
 */
public final class CpuTime implements BeforeAllCallback, AfterAllCallback {
    private static final Path STAT = Path.of("/proc/self/stat");
    private static final double TICKS_PER_SECOND = 100;

    private long ticksAtStart;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        if (isMeasured(context)) {
            ticksAtStart = ticks();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (isMeasured(context)) {
            String name = context.getRequiredTestClass().getName();
            double seconds = (ticks() - ticksAtStart) / TICKS_PER_SECOND;
            Path directory = Files.createDirectories(Path.of("target/cpu-time"));
            Files.writeString(directory.resolve(name), seconds + " " + name + "\n");
        }
    }

    /** A nested class counts toward its enclosing class. */
    private static boolean isMeasured(ExtensionContext context) {
        return context.getEnclosingTestClasses().isEmpty() && Files.isReadable(STAT);
    }

    /** Returns the sum of the fields utime, stime, cutime and cstime. */
    private static long ticks() throws IOException {
        String stat = Files.readString(STAT);
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Arrays.stream(afterName, 11, 15).mapToLong(Long::parseLong).sum();
    }
}
