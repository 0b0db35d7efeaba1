package dev.quoin.benchmarks.proc;

import java.util.Arrays;

/**
 * A line of {@code /proc/PID/stat} or {@code /proc/PID/task/TID/stat}.
 *
 * @param name the name of the process or thread, at most 15 bytes
 * @param ticks the CPU time used so far in user and kernel mode; for a process, this includes all of its threads, even
 *     those that have exited
 */
public record ProcStat(String name, long ticks) {
    /** The kernel reports CPU time in 10 ms ticks on every architecture that the JVM supports. */
    private static final long NANOS_PER_TICK = 10_000_000;

    /**
     * The index of the user time among the fields that follow the process name. In the numbering of proc_pid_stat(5),
     * the first field after the name is field 3, the user time is field 14, and the system time is field 15.
     */
    private static final int USER_TIME = 14 - 3;

    /**
     * Parses a line. The name is enclosed in parentheses and may itself contain spaces and parentheses, so it ends at
     * the last closing parenthesis.
     */
    public static ProcStat parse(String line) {
        return parse(line, 2);
    }

    /** Parses a line, and includes the CPU time of the children that the process has waited for. */
    static ProcStat withExitedChildren(String line) {
        return parse(line, 4);
    }

    private static ProcStat parse(String line, int timeFields) {
        int open = line.indexOf('(');
        int close = line.lastIndexOf(')');
        if (open < 0 || close < open) {
            throw new IllegalArgumentException("not a stat line: " + line);
        }
        String[] fields = line.substring(close + 1).trim().split(" ", -1);
        if (fields.length < USER_TIME + timeFields) {
            throw new IllegalArgumentException("not a stat line: " + line);
        }
        long ticks = Arrays.stream(fields, USER_TIME, USER_TIME + timeFields)
                .mapToLong(Long::parseLong)
                .sum();
        return new ProcStat(line.substring(open + 1, close), ticks);
    }

    /** Returns the CPU time used so far, in nanoseconds. */
    public long nanos() {
        return ticks * NANOS_PER_TICK;
    }
}
