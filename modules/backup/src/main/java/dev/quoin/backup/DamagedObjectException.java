package dev.quoin.backup;

import java.io.IOException;

/** Thrown if an object is missing or unusable. Unlike other I/O errors, this one does not go away on a retry. */
public final class DamagedObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message is the object's name followed by the problem. */
    public DamagedObjectException(String name, String problem) {
        super("backup object " + name + " " + problem);
    }
}
