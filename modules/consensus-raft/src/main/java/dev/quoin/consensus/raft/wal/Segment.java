package dev.quoin.consensus.raft.wal;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A segment file, as described by its name.
 *
 * @param path the file
 * @param sequence the previous segment's sequence number plus 1
 * @param firstIndex the next entry index at the time the segment was created
 */
record Segment(Path path, long sequence, long firstIndex) {
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})\\.(log|old)");
    private static final String LIVE = "log";

    static Segment named(Path directory, long sequence, long firstIndex) {
        String name = "%016x-%016x.log".formatted(sequence, firstIndex);
        return new Segment(directory.resolve(name), sequence, firstIndex);
    }

    /** Parses the name of a live or obsolete segment. Returns null for other files. */
    static @Nullable Segment parse(Path path) {
        Matcher name = NAME.matcher(String.valueOf(path.getFileName()));
        if (!name.matches()) {
            return null;
        }
        return new Segment(path, Long.parseUnsignedLong(name.group(1), 16), Long.parseUnsignedLong(name.group(2), 16));
    }

    /** Returns true if the log still needs this segment. */
    boolean isLive() {
        return path.toString().endsWith(LIVE);
    }

    /** Returns the path that a segment gets when it becomes obsolete. */
    static Path retired(Path path) {
        String name = path.getFileName().toString();
        return path.resolveSibling(name.substring(0, name.length() - LIVE.length()) + "old");
    }
}
