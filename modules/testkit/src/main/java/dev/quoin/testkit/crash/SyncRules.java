package dev.quoin.testkit.crash;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The rules of {@link CrashExplorer#requiringSyncs}. They need no knowledge of the files, so they also cover files that
 * no verifier reads.
 */
record SyncRules(List<Pattern> exemptions) {
    /** Requires that an operation has left nothing unsynced. */
    void checkReturn(String phase, List<Change> unsynced) {
        requireNone("At " + phase, unsynced);
    }

    /** Requires that a rename cannot overtake earlier changes, other than those to the two directories' entries. */
    void checkRename(String phase, Path from, Path to, List<Change> unsynced) {
        if (!isExempt(new Change(Change.Kind.NAME, to))) {
            requireNone(
                    "Before " + from + " is renamed to " + to + " in " + phase,
                    unsynced.stream()
                            .filter(change -> !isEntryBeside(change, from) && !isEntryBeside(change, to))
                            .toList());
        }
    }

    private static boolean isEntryBeside(Change change, Path file) {
        return change.kind() != Change.Kind.CONTENT
                && change.path().resolveSibling("").equals(file.resolveSibling(""));
    }

    private boolean isExempt(Change change) {
        return exemptions.stream()
                .anyMatch(pattern -> pattern.matcher(change.toString()).matches());
    }

    private void requireNone(String moment, List<Change> unsynced) {
        List<Change> missing =
                unsynced.stream().filter(change -> !isExempt(change)).toList();
        if (!missing.isEmpty()) {
            throw new AssertionError(moment + ", these changes are not durable: " + missing);
        }
    }
}
