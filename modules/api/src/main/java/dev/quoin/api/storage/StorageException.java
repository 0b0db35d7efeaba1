package dev.quoin.api.storage;

/** The failure of a storage engine. The message is one line, and names the file when the failure concerns one. */
public final class StorageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The kinds of failure, which differ in what an operator can do about them. */
    public enum Kind {
        /** A file is damaged, missing or invalid. */
        CORRUPT,
        /** The disk is full, or a configured bound was reached. */
        FULL,
        /** The store has another owner, in this process or another. */
        LOCKED,
        /** An operating system error occurred: permission denied, read-only file system or I/O error. */
        IO,
        /** The store, view, cursor or transaction was used after it was closed. */
        CLOSED,
        /** Too many resources are open. The store is healthy, and the call can be retried later. */
        BUSY
    }

    private final Kind kind;

    /** Creates an exception with a one-line message. */
    public StorageException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Creates an exception with a one-line message and a cause. */
    public StorageException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** Returns the kind of this failure. */
    public Kind kind() {
        return kind;
    }
}
