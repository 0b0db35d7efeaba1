package dev.quoin.server.utl;

import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageException;
import dev.quoin.cli.command.Flag;
import dev.quoin.core.etcdformat.Restored;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.MemberWriter;
import dev.quoin.server.data.MemberWriter.Source;
import dev.quoin.server.data.StoreHome;
import dev.quoin.server.data.StoreOpener;
import dev.quoin.server.data.UnfinishedMember;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

/** Atomically and durably creates a member's data directory from imported state. */
final class NewMember implements AutoCloseable {
    private final MemberWriter writer;
    private final UnfinishedMember files;

    /** Selects the member's backend and consensus engine, and marks its data directory as unfinished. */
    NewMember(ToolContext with, Path dataDir, ToolArguments given, Sealing sealing) {
        PluginCatalog plugins = with.plugins();
        StorageBackendProvider backend =
                plugins.choose(Kind.BACKEND, StorageBackendProvider.class, given.text("backend"));
        ConsensusProvider consensus = plugins.choose(Kind.CONSENSUS, ConsensusProvider.class, given.text("consensus"));
        this.writer = new MemberWriter(backend, new BackendSettings(with, given).of(backend), consensus, sealing);
        this.files = UnfinishedMember.begin(dataDir, given.path("wal-dir"), NewDirectory::notEmpty);
    }

    /** Returns the flags of the tools that create a member. */
    static Flag[] flags() {
        return new Flag[] {
            Flag.string("wal-dir", "", "directory for the new write-ahead log, if not in the data directory"),
            Flag.string("backend", "rocksdb", "the storage backend"),
            Flag.string("consensus", "raft", "the consensus engine"),
        };
    }

    void make(MemberIdentity identity, Source source) throws IOException {
        makeWithScratch(identity, scratch -> source);
    }

    /** Creates the member from a source that needs a directory for temporary files, which it must delete itself. */
    void makeWithScratch(MemberIdentity identity, Function<Path, Source> source) throws IOException {
        writer.write(
                files.path(),
                files.log(),
                identity,
                store -> source.apply(files.path()).fill(store));
        files.finish();
    }

    @Override
    public void close() {
        files.close();
    }

    static StorageBackend open(DataDirectory directory, StoreOpener opener) {
        return new StoreHome(directory.store(), opener::open).open();
    }

    static StorageBackend openForReading(DataDirectory directory, StoreOpener opener) {
        StorageBackend readOnly = new StoreHome(directory.store(), opener::openForReading).openWithoutCleanup();
        try {
            Restored.recover(readOnly);
            // An encrypted store buffers its commits, so only a sync shows whether the recovery had to write.
            readOnly.sync();
            return readOnly;
        } catch (StorageException e) {
            // A recovery or a conversion must write. Any other error occurs again.
            readOnly.close();
            return open(directory, opener);
        }
    }
}
