package dev.quoin.testkit.host;

/** The operations of a {@link SimDisk} that a fault can target. */
public enum DiskOperation {
    /** Opening or creating a file. */
    OPEN,
    /** Reading from a file. */
    READ,
    /** Writing to a file. */
    WRITE,
    /** Extending or truncating a file. */
    SET_SIZE,
    /** Making a file's content durable. */
    SYNC,
    /** Renaming a file. */
    RENAME,
    /** Removing a file. */
    DELETE,
    /** Creating a directory. */
    CREATE_DIRECTORY,
    /** Making a directory's entries durable. */
    SYNC_DIRECTORY;

    /** Returns true if the operation changes the content of the disk or its durability. */
    public boolean mutates() {
        return this != OPEN && this != READ;
    }
}
