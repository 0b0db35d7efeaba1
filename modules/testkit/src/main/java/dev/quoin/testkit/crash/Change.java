package dev.quoin.testkit.crash;

import java.nio.file.Path;
import java.util.Locale;

/** A change that a power loss could undo. The path is relative to the observed directory. */
record Change(Kind kind, Path path) {
    enum Kind {
        /** A directory entry was created or replaced. */
        NAME,
        /** A directory entry was deleted or moved away. */
        DELETION,
        /** A file was written. */
        CONTENT
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " of " + path;
    }
}
