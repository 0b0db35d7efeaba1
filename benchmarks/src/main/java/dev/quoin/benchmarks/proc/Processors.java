package dev.quoin.benchmarks.proc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Measures the CPU usage of other processes on this machine. The load average is unsuitable, because it still includes
 * a run that ended a minute ago.
 */
public final class Processors {
    private static final Path ALL = Path.of("/proc/stat");
    private static final Path SELF = Path.of("/proc/self/stat");

    /**
     * The index of the idle time in the first line of {@code /proc/stat}. The next field is the I/O wait time
     * (proc_stat(5)).
     */
    private static final int IDLE = 4;
    /** The index of the last field to sum. The times in the later fields are already counted in the earlier fields. */
    private static final int STEAL = 8;

    private Processors() {}

    /**
     * CPU ticks since boot.
     *
     * @param all the total over all processors
     * @param idle the ticks spent idle or waiting for I/O
     */
    record Ticks(long all, long idle) {
        /** Parses the first line of {@code /proc/stat}, which holds the totals for all processors. */
        static Ticks parse(String line) {
            String[] words = line.trim().split("\\s+");
            long all = 0;
            for (int i = 1; i <= Math.min(words.length - 1, STEAL); i++) {
                all += Long.parseLong(words[i]);
            }
            return new Ticks(all, Long.parseLong(words[IDLE]) + Long.parseLong(words[IDLE + 1]));
        }

        /**
         * Returns the CPU usage since {@code before}, in percent. {@code own} is the number of ticks that this process
         * used; the result excludes them.
         */
        long busySince(Ticks before, long own) {
            long passed = all - before.all;
            long used = passed - (idle - before.idle) - own;
            return passed <= 0 ? 0 : Math.max(0, 100 * used / passed);
        }
    }

    /** Samples for the given time and returns the CPU usage of other processes in percent. */
    public static long busyWithOthers(Duration sampleTime) throws IOException {
        Ticks before = ticks();
        long own = own();
        try {
            Thread.sleep(sampleTime);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return ticks().busySince(before, own() - own);
    }

    private static Ticks ticks() throws IOException {
        return Ticks.parse(Files.readAllLines(ALL).getFirst());
    }

    private static long own() throws IOException {
        return ProcStat.parse(Files.readString(SELF)).ticks();
    }
}
