package dev.quoin.consensus.raft.runtime;

/** The reasons why a member is unfit to lead. */
enum Stall {
    NONE("", ""),
    LOG("log", "writes to the log make no progress: its disk hangs or is full"),
    SNAPSHOT("snapshot", "a snapshot is being installed"),
    APPLY("apply", "applying entries makes no progress: the disk of the store hangs or is full");

    private final String label;
    private final String description;

    Stall(String label, String description) {
        this.label = label;
        this.description = description;
    }

    /** Returns the value of the metric's label. */
    String label() {
        return label;
    }

    /** Returns the text for the log and the health pages. */
    String description() {
        return description;
    }
}
