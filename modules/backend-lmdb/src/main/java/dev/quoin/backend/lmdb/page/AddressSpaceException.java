package dev.quoin.backend.lmdb.page;

import java.nio.file.Path;

/** Thrown if there is not enough address space to map the data file at its maximum size. */
public final class AddressSpaceException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public AddressSpaceException(Path file, String what) {
        super(file + ": " + what + " (lower --lmdb-max-size)");
    }
}
