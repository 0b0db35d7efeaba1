package dev.quoin.server.metrics;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads process statistics from Linux's {@code /proc}. Unavailable values are {@code NaN}. */
public final class ProcFiles {
    /** The kernel's unit of CPU time (USER_HZ), which is the same on all supported machines. */
    private static final double TICKS_A_SECOND = 100;

    private static final int USER_TIME = 11;
    private static final int SYSTEM_TIME = 12;
    private static final int START_TIME = 19;

    private static final Path SELF = Path.of("/proc/self");

    private ProcFiles() {}

    static boolean areThere() {
        return Files.isReadable(SELF.resolve("stat"));
    }

    static double cpuSeconds() {
        return (stat(USER_TIME) + stat(SYSTEM_TIME)) / TICKS_A_SECOND;
    }

    static double startSeconds() {
        return field(Path.of("/proc/stat"), "btime", 1) + stat(START_TIME) / TICKS_A_SECOND;
    }

    /** Returns a memory statistic such as {@code VmRSS}. */
    public static double memoryBytes(String name) {
        return 1024 * field(SELF.resolve("status"), name + ":", 1);
    }

    static double openFiles() {
        try (Stream<Path> open = Files.list(SELF.resolve("fd"))) {
            return open.count();
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    /** Returns the limit whose line starts with {@code name}. */
    static double limit(String name) {
        return field(SELF.resolve("limits"), name, name.split(" ").length);
    }

    /** Returns an IP statistic such as {@code InOctets}. */
    static double network(String name) {
        List<String> lines = lines(SELF.resolve("net/netstat")).stream()
                .filter(line -> line.startsWith("IpExt:"))
                .toList();
        if (lines.size() < 2) {
            return Double.NaN;
        }
        int column = List.of(lines.get(0).split(" ")).indexOf(name);
        return column < 0 ? Double.NaN : Double.parseDouble(lines.get(1).split(" ")[column]);
    }

    /**
     * Returns a numeric field of {@code /proc/self/stat}. Fields are counted from the end of the program name, because
     * that name may contain spaces.
     */
    private static double stat(int field) {
        List<String> lines = lines(SELF.resolve("stat"));
        if (lines.isEmpty()) {
            return Double.NaN;
        }
        String line = lines.getFirst();
        return Double.parseDouble(line.substring(line.lastIndexOf(')') + 2).split(" ")[field]);
    }

    private static double field(Path file, String begin, int word) {
        for (String line : lines(file)) {
            if (line.startsWith(begin)) {
                String text = line.trim().split("\\s+")[word];
                return text.equals("unlimited") ? Math.pow(2, 64) : Double.parseDouble(text);
            }
        }
        return Double.NaN;
    }

    /** Returns the lines of a file, or none if it cannot be read. */
    static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return List.of();
        }
    }
}
