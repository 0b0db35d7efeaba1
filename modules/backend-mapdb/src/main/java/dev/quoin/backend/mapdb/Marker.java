package dev.quoin.backend.mapdb;

import dev.quoin.api.support.Fsync;
import dev.quoin.backend.support.StorageErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The empty file CREATED, which marks an initialized store. Without this marker, a store that lost its page file would
 * look like a new store.
 */
final class Marker {
    static final String NAME = "CREATED";

    private Marker() {}

    /** Creates the marker. Call this only after the pages are durable. */
    static void create(Path directory) {
        try {
            Files.createFile(directory.resolve(NAME));
            Fsync.directory(directory);
        } catch (IOException e) {
            throw StorageErrors.of(directory.resolve(NAME), e);
        }
    }
}
