package dev.quoin.server.utl;

import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.cli.command.Flag;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** A temporary store for a replay. It is encrypted if its source is, and is removed on close or on a signal. */
final class ScratchStore implements AutoCloseable {
    /** The membership of a scratch store, which no member ever opens. */
    static final InitialMembers FOUNDERS =
            new InitialMembers(Map.of("default", List.of("http://localhost:2380")), "scratch");

    private static final Flag DIRECTORY = Flag.string(
            "scratch-dir", "", "directory for the temporary store, if not the system's temporary directory");

    private final NewDirectory directory;
    private final StorageBackend backend;

    ScratchStore(BackupInput input) throws IOException {
        this(
                input.with(),
                input.given(),
                input.given().text("backend"),
                input.sealing(),
                Path.of(System.getProperty("java.io.tmpdir")));
    }

    ScratchStore(ToolContext with, ToolArguments given, String backendName, Sealing sealing, Path defaultParent)
            throws IOException {
        StorageBackendProvider provider =
                with.plugins().choose(Kind.BACKEND, StorageBackendProvider.class, backendName);
        Path parent = Objects.requireNonNullElse(given.path("scratch-dir"), defaultParent);
        directory = NewDirectory.at("--scratch-dir", parent.resolve("quoin-" + UUID.randomUUID()));
        try {
            Files.setPosixFilePermissions(directory.path(), PosixFilePermissions.fromString("rwx------"));
            backend = new BackendSettings(with, given)
                    .opener(provider, sealing, FOUNDERS.identity("default"))
                    .open(Files.createDirectory(directory.path().resolve("store")));
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    static Flag[] flags() {
        return new Flag[] {
            DIRECTORY, Flag.string("backend", "rocksdb", "the storage backend of the temporary store"),
        };
    }

    StorageBackend backend() {
        return backend;
    }

    Path path() {
        return directory.path();
    }

    @Override
    public void close() {
        try (directory) {
            backend.close();
        }
    }
}
