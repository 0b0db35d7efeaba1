package dev.quoin.node.start;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The operations of automatic repair on a member's files. None of them deletes data. */
public interface RepairFiles {
    /** Returns the number of repairs whose files the data directory holds. */
    long keptCount();

    /** Durably marks the files as damaged. */
    void mark(String reason) throws IOException;

    /** Returns the reason in the marker, or null if the files are not marked. */
    @Nullable
    String markedReason();

    /** Returns the reason why the new files do not fit beside the damaged ones, or null if they do. */
    @Nullable
    String lackOfSpace();

    /** Moves the member's files into a new subdirectory, and returns it. */
    Path moveAside(String reason);
}
