package dev.quoin.api.internal;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Keeps released plugins linking.
 *
 * @deprecated use the class of this name in {@code dev.quoin.api.support}
 */
@Deprecated
public final class Fsync {
    private Fsync() {}

    public static void directory(Path directory) throws IOException {
        dev.quoin.api.support.Fsync.directory(directory);
    }

    public static void ancestors(Path directory) throws IOException {
        dev.quoin.api.support.Fsync.ancestors(directory);
    }

    public static void file(Path file) throws IOException {
        dev.quoin.api.support.Fsync.file(file);
    }

    public static void rename(Path from, Path to) throws IOException {
        dev.quoin.api.support.Fsync.rename(from, to);
    }
}
