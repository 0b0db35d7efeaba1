package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.backup.restore.LogTail;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.command.Salvage;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.snapshot.StoreCopy;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.MemberFile;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.host.ThreadHost;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A stopped member's state, including the writes that are only in its log. Those are replayed into a temporary copy, so
 * that the data directory stays unchanged.
 */
final class ReplayedStore implements AutoCloseable {
    private final ToolContext with;
    private final ToolArguments given;
    private final MissingWrites missing;
    private StorageBackend state;
    private boolean isReplaying;
    private @Nullable ScratchStore scratch;

    ReplayedStore(ToolContext with, ToolArguments given, MemberFile member, StorageBackend store, Path output)
            throws IOException {
        this.with = with;
        this.given = given;
        this.missing = new MissingWrites(with, given);
        this.state = store;
        try {
            replay(member, output);
        } catch (IOException | ClusterException | ConfigException | StorageException e) {
            close();
            if (isReplaying) {
                throw new IOException(
                        "cannot replay the log into a temporary store; see --scratch-dir: " + e.getMessage(), e);
            }
            missing.report(String.valueOf(e.getMessage()));
        }
    }

    static Flag[] flags() {
        return new Flag[] {
            Flag.string("wal-dir", "", "directory of the write-ahead log, if not in the data directory"),
            Flag.string("scratch-dir", "", "directory for the temporary store, if not that of the snapshot"),
            Salvage.FLAG
        };
    }

    StorageBackend state() {
        return state;
    }

    private void replay(MemberFile member, Path output) throws IOException {
        ConsensusProvider engine = with.plugins().choose(Kind.CONSENSUS, ConsensusProvider.class, member.consensus());
        if (!engine.capabilities().contains(ConsensusCapability.LOG_VIEW)) {
            throw new IOException(MissingWrites.SHARED_LOG);
        }
        Path dataDir = given.required("data-dir");
        Path path = Objects.requireNonNullElse(given.path("wal-dir"), DataDirectory.logAt(dataDir));
        if (!DataDirectory.isInUse(dataDir, path)) {
            throw new IOException(
                    "there is no log in " + path + ": if the member runs with --wal-dir, give the same --wal-dir here");
        }
        Sealing sealing = MemberFlags.sealing(given);
        try (LogReader log = engine.openLog(new FileDisk(true, sealing), path)) {
            LogTail tail = new LogTail(log, state.appliedIndex());
            String doubt = log.damage()
                    .map(damage -> String.valueOf(damage.getMessage()))
                    .orElse(tail.hasGap() ? "the log does not continue the store" : null);
            if (doubt != null) {
                String reason = doubt + "; save another member if you can";
                if (!missing.isAllowed()) {
                    throw new IOException(reason);
                }
                // The entries before the damage are still worth replaying.
                missing.report(reason);
            }
            if (tail.commands() > 0) {
                with.messages()
                        .println("replaying " + tail.commands()
                                + " log entries into a temporary copy of the store; see --scratch-dir");
                isReplaying = true;
                ScratchStore copy =
                        new ScratchStore(with, given, member.backend(), sealing, output.resolveSibling("."));
                scratch = copy;
                try (Progress progress = Progress.bytes(with.messages(), "copying the store")) {
                    StoreCopy.copy(state, copy.backend(), bytes -> progress.show(bytes, 0));
                }
                tail.applyTo(copy.backend(), new ThreadHost());
                state = copy.backend();
            }
        }
    }

    @Override
    public void close() {
        if (scratch != null) {
            scratch.close();
            scratch = null;
        }
    }
}
