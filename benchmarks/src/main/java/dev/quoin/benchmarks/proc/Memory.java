package dev.quoin.benchmarks.proc;

import java.util.List;

/**
 * The memory usage of a process, in bytes.
 *
 * @param resident the resident set size (RSS), which counts shared pages in full
 * @param proportional the proportional set size (PSS), which divides each shared page among the processes that share it
 * @param peakResident the largest resident size since the process started, or since {@link ProcessUsage#resetPeak}
 */
public record Memory(long resident, long proportional, long peakResident) {
    /** Zero usage. */
    public static final Memory NONE = new Memory(0, 0, 0);

    /** Reads the lines of {@code smaps_rollup} and {@code status}. */
    static Memory parse(List<String> smapsRollup, List<String> status) {
        return new Memory(kilobytes(smapsRollup, "Rss:"), kilobytes(smapsRollup, "Pss:"), kilobytes(status, "VmHWM:"));
    }

    static long kilobytes(List<String> lines, String field) {
        for (String line : lines) {
            if (line.startsWith(field)) {
                String number = line.substring(field.length()).trim().split(" ", 2)[0];
                return Math.multiplyExact(Long.parseLong(number), 1024L);
            }
        }
        throw new IllegalArgumentException("no line " + field + " in " + lines);
    }

    /** Returns the sum of this usage and another. */
    Memory plus(Memory other) {
        return new Memory(
                resident + other.resident, proportional + other.proportional, peakResident + other.peakResident);
    }
}
