package dev.quoin.testkit.host;

import java.io.IOException;
import java.nio.file.Path;

/** Decides before each operation of a {@link SimDisk} whether it fails. */
@FunctionalInterface
public interface DiskFault {
    /**
     * Called before an operation. The operation proceeds if this method returns normally. If this method throws for a
     * {@link DiskOperation#SYNC}, part of the unsynced data never reaches the disk, as after a failed sync on Linux.
     *
     * @throws IOException to fail the operation with an I/O error
     */
    void before(DiskOperation operation, Path path) throws IOException;

    /**
     * Returns a fault that fails only the n-th operation of a kind, counting from 1, with a message such as
     * {@code Input/output error}.
     */
    static DiskFault failNth(DiskOperation kind, int n, String message) {
        int[] left = {n};
        return (operation, path) -> {
            if (operation == kind && --left[0] == 0) {
                throw new IOException(path + ": " + message);
            }
        };
    }

    /**
     * Returns a fault that kills the process just before the n-th mutating operation, counting from 1. No later
     * mutation takes effect.
     */
    static DiskFault dieAtMutation(int n) {
        int[] left = {n};
        return (operation, path) -> {
            if (operation.mutates() && --left[0] <= 0) {
                throw new ProcessEnded("died before " + operation + " of " + path);
            }
        };
    }
}
