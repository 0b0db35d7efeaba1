package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.core.snapshot.StoreCopy;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.DurableDirectories;
import dev.quoin.server.data.MemberFile;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCatalog;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copies a member's data directory to a new one with another backend or consensus engine. It copies all tables, the
 * identity and, unless the engine changes, the consensus log. The identity is written last, so an interrupted copy is
 * not a valid data directory. The source is locked but not modified.
 */
final class Migration {
    private final PluginCatalog plugins;
    private final Sealing sealing;
    private final PrintStream out;

    Migration(PluginCatalog plugins, Sealing sealing, PrintStream out) {
        this.plugins = plugins;
        this.sealing = sealing;
        this.out = out;
    }

    /** Runs the migration. An empty backend or engine name keeps the current one. */
    void run(Path from, Path to, String toBackend, String toConsensus) {
        requireEmpty(to);
        if (!Files.isDirectory(from.resolve("member"))) {
            throw new ConfigException(from + " is not a Quoin data directory: it has no member directory");
        }
        try (DataDirectory source = DataDirectory.open(from);
                DataDirectory copy = DataDirectory.open(to)) {
            MemberFile member = source.identity()
                    .orElseThrow(
                            () -> new ConfigException(from + " is not a Quoin data directory: it has no identity"));
            String backend = toBackend.isEmpty() ? member.backend() : toBackend;
            String consensus = toConsensus.isEmpty() ? member.consensus() : toConsensus;
            long rows = copyStore(source, provider(member.backend()), copy, provider(backend), member.identity());
            if (consensus.equals(member.consensus())) {
                long files = copyLog(source.log(), copy.log());
                out.printf(
                        "copied %d rows and %d files of the log from %s (%s) to %s (%s)%n",
                        rows, files, from, member.backend(), to, backend);
            } else {
                long index = new NewLog(plugins, sealing).begin(source, copy, member, backend, consensus);
                out.printf(
                        "copied %d rows from %s (%s, %s) to %s (%s, %s); its log begins with the state at entry %d%n",
                        rows, from, member.backend(), member.consensus(), to, backend, consensus, index);
            }
            copy.record(new MemberFile(member.identity(), backend, consensus, member.directoryId()));
        }
    }

    private StorageBackendProvider provider(String name) {
        return plugins.choose(Kind.BACKEND, StorageBackendProvider.class, name);
    }

    private static void requireEmpty(Path to) {
        try {
            if (Files.isDirectory(to)) {
                try (Stream<Path> files = Files.list(to)) {
                    if (files.findAny().isPresent()) {
                        throw new ConfigException("--to-dir " + to + " is not empty");
                    }
                }
            }
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess("--to-dir", to, e);
        }
    }

    private long copyStore(
            DataDirectory source,
            StorageBackendProvider from,
            DataDirectory copy,
            StorageBackendProvider to,
            MemberIdentity owner) {
        try (StorageBackend old = NewMember.open(source, from, sealing, owner);
                StorageBackend fresh = NewMember.open(copy, to, sealing, owner)) {
            return StoreCopy.copy(old, fresh);
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess("the store in", source.store(), e);
        }
    }

    private static long copyLog(Path from, Path to) {
        try (Stream<Path> files = Files.list(from)) {
            List<Path> all = files.filter(Files::isRegularFile).toList();
            for (Path file : all) {
                DurableDirectories.copyDurably(file, to.resolve(file.getFileName()));
            }
            return all.size();
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess("the log in", from, e);
        }
    }
}
