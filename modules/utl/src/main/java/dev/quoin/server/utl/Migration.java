package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.snapshot.StoreCopy;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.DurableDirectories;
import dev.quoin.server.data.EtcdGuardFile;
import dev.quoin.server.data.FileOwner;
import dev.quoin.server.data.MemberFile;
import dev.quoin.server.data.StoreOpener;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCatalog;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies a member's data directory to a new one with another backend or consensus engine. It copies all tables, the
 * identity and, unless the engine changes, the consensus log. The copy appears atomically, so a failed run can be
 * repeated. The source is locked but not modified.
 */
final class Migration {
    private final PluginCatalog plugins;
    private final BackendSettings settings;
    private final Sealing sealing;
    private final PrintStream out;
    private final PrintStream messages;
    private final MissingWrites missing;

    Migration(ToolContext with, BackendSettings settings, Sealing sealing, MissingWrites missing) {
        this.missing = missing;
        this.plugins = with.plugins();
        this.settings = settings;
        this.sealing = sealing;
        this.out = with.out();
        this.messages = with.messages();
    }

    /**
     * Runs the migration. An empty backend or engine name keeps the current one.
     *
     * @param walDir the source's separate log directory, or null. If the engine stays the same, the copy goes on using
     *     that directory
     */
    void run(Path from, @Nullable Path walDir, Path to, String toBackend, String toConsensus) {

        if (!Files.isDirectory(from.resolve("member"))) {
            throw new ConfigException(from + " is not a Quoin data directory: it has no member directory");
        }
        // Lock the source first, because a new target removes the unfinished copy of another run.
        try (DataDirectory source = DataDirectory.openForTool(from);
                NewDirectory target = NewDirectory.forMember("--to-dir", to)) {
            String report;
            boolean keepsLog;
            try (DataDirectory copy = DataDirectory.open(target.path())) {
                MemberFile member = source.identity()
                        .orElseThrow(
                                () -> new ConfigException(from + " is not a Quoin data directory: it has no identity"));
                String backend = toBackend.isEmpty() ? member.backend() : toBackend;
                String consensus = toConsensus.isEmpty() ? member.consensus() : toConsensus;
                keepsLog = consensus.equals(member.consensus());
                Path log = walDir == null ? DataDirectory.logAt(from) : walDir;
                if (walDir != null || !keepsLog) {
                    requireLog(from, log, member.consensus());
                }
                if (!keepsLog && !hasLocalLog(member.consensus())) {
                    missing.report(MissingWrites.SHARED_LOG);
                }
                StoreOpener oldStore = opener(member.backend(), member.identity());
                StoreOpener newStore = opener(backend, member.identity());
                long rows = copyStore(source, oldStore, copy, newStore);
                if (keepsLog) {
                    long files = copyLog(DataDirectory.logAt(from), copy.log());
                    report = "copied %d rows and %d files of the log from %s (%s) to %s (%s)"
                            .formatted(rows, files, from, member.backend(), to, backend);
                } else {
                    long index = new NewLog(plugins, sealing, missing).begin(log, copy, member, newStore, consensus);
                    report = "copied %d rows from %s (%s, %s) to %s (%s, %s); its log begins with the state at entry %d"
                            .formatted(rows, from, member.backend(), member.consensus(), to, backend, consensus, index);
                }
                copy.guardAgainstEtcd(copy.log());
                copy.record(new MemberFile(member.identity(), backend, consensus, member.directoryId()));
            }
            FileOwner.assign(target.path(), from);
            FileWork.done(target::finish);
            out.println(report);
            if (walDir != null) {
                out.println(
                        keepsLog
                                ? "the log stays in " + walDir + ": start the member with the same --wal-dir"
                                : "the new log is in " + DataDirectory.logAt(to)
                                        + ": start the member without --wal-dir");
            }
        }
    }

    /** Refuses to leave a log behind unread, because it may hold acknowledged writes that the store lacks. */
    private void requireLog(Path from, Path log, String consensus) {
        if (hasLocalLog(consensus) && !DataDirectory.isInUse(from, log)) {
            throw new ConfigException(
                    "there is no log in " + log + ": if the member runs with --wal-dir, give the same --wal-dir here");
        }
    }

    private boolean hasLocalLog(String consensus) {
        return plugins.choose(Kind.CONSENSUS, ConsensusProvider.class, consensus)
                .capabilities()
                .contains(ConsensusCapability.LOG_VIEW);
    }

    private StoreOpener opener(String backend, MemberIdentity owner) {
        return settings.opener(plugins.choose(Kind.BACKEND, StorageBackendProvider.class, backend), sealing, owner);
    }

    private long copyStore(DataDirectory source, StoreOpener from, DataDirectory copy, StoreOpener to) {
        try (StorageBackend old = NewMember.openForReading(source, from);
                StorageBackend fresh = NewMember.open(copy, to);
                Progress progress = Progress.bytes(messages, "copying the store")) {
            return StoreCopy.copy(old, fresh, bytes -> progress.show(bytes, 0));
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess("the store in", source.store(), e);
        }
    }

    private static long copyLog(Path from, Path to) {
        if (Files.notExists(from)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(from)) {
            List<Path> all = files.filter(file -> Files.isRegularFile(file) && !EtcdGuardFile.is(file))
                    .toList();
            for (Path file : all) {
                DurableDirectories.copyDurably(file, to.resolve(file.getFileName()));
            }
            return all.size();
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess("the log in", from, e);
        }
    }
}
