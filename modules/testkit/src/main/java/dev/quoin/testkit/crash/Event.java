package dev.quoin.testkit.crash;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A line that a {@link Workload} sends to the {@link CrashExplorer}. The workload waits for an empty line in response.
 *
 * @param crashes whether to try crashes before the event
 * @param acknowledged the last step that the plugin has reported as durable
 * @param phase the current operation, the name of a fault, or the reason for {@code FAILED} and {@code UNSUPPORTED}
 * @param file the file to sync, in the range from {@code offset} to {@code end}
 */
record Event(
        Kind kind, boolean crashes, long acknowledged, String phase, int thread, long offset, long end, String file) {
    /** Distinguishes events from the plugin's own output. */
    private static final String PREFIX = "quoin-kit-event\t";

    enum Kind {
        /** A moment at which to try crashes. */
        POINT,
        /** An operation has returned. */
        RETURN,
        /** A file is about to be renamed. The field {@code file} has the old and the new path, separated by a tab. */
        RENAME,
        /** A file or directory is about to be synced. */
        SYNC,
        /** The whole file system is about to be synced. */
        SYNC_ALL,
        /** A write is about to start that is durable on return. */
        SYNCHRONOUS_WRITE,
        /** The thread's synchronous write has returned. Later changes to its range are not durable. */
        WRITE_RETURNED,
        /** The script has asked for a fault. */
        FAULT_REQUESTED,
        /** A fault has hit a call. */
        FAULT_INJECTED,
        /** The plugin has set up asynchronous I/O, whose syncs are invisible. */
        ASYNCHRONOUS_IO,
        UNSUPPORTED,
        FAILED,
        DONE
    }

    String format() {
        return PREFIX
                + Stream.of(kind, crashes, acknowledged, phase.replaceAll("\\s+", " "), thread, offset, end, file)
                        .map(String::valueOf)
                        .collect(Collectors.joining("\t"));
    }

    static @Nullable Event parse(String line) {
        int start = line.indexOf(PREFIX);
        if (start < 0) {
            return null;
        }
        String[] fields = line.substring(start + PREFIX.length()).split("\t", 8);
        return new Event(
                Kind.valueOf(fields[0]),
                Boolean.parseBoolean(fields[1]),
                Long.parseLong(fields[2]),
                fields[3],
                Integer.parseInt(fields[4]),
                Long.parseLong(fields[5]),
                Long.parseLong(fields[6]),
                fields[7]);
    }
}
