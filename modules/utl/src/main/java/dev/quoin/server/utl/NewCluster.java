package dev.quoin.server.utl;

import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.backup.restore.RestoredStore;
import dev.quoin.cli.command.Flag;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.etcdformat.Restored;
import dev.quoin.core.maintenance.ClockRevision;
import dev.quoin.server.config.DefaultDataDirectory;
import dev.quoin.server.config.InitialCluster;
import dev.quoin.server.config.UrlEquality;
import dev.quoin.server.config.Urls;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Objects;

/**
 * The flags that describe a restored cluster and one of its members. They match etcdutl's.
 *
 * @param bumpRevision the amount to add to the revision, or {@link ClockRevision#AMOUNT}
 */
record NewCluster(InitialMembers founders, MemberIdentity identity, Path dataDir, long bumpRevision) {
    static Flag[] flags() {
        return new Flag[] {
            Flag.string("name", "default", "the member's name"),
            Flag.string("initial-cluster", "", "all members of the new cluster"),
            Flag.string("initial-cluster-token", "etcd-cluster", "the cluster's token"),
            Flag.strings("initial-advertise-peer-urls", "http://localhost:2380", "the member's peer URLs"),
            Flag.string("data-dir", "", "the new data directory; the member's default if not given"),
        };
    }

    static NewCluster read(ToolArguments given, BumpFlags bump) {
        long bumpRevision = bump.read(given);
        String name = given.text("name");
        String token = given.text("initial-cluster-token");
        String cluster = given.text("initial-cluster");
        InitialCluster initial =
                InitialCluster.parse(cluster.isEmpty() ? name + "=http://localhost:2380" : cluster, token);
        initial.checkNew(
                name,
                Urls.parse("initial-advertise-peer-urls", given.texts("initial-advertise-peer-urls")),
                UrlEquality.retrying());
        InitialMembers founders = new InitialMembers(initial.texts(), token);
        Path dataDir = Objects.requireNonNullElseGet(
                given.path("data-dir"), () -> DefaultDataDirectory.choose(name, ExitStyle.isEtcds()));
        return new NewCluster(founders, founders.identity(name), dataDir, bumpRevision);
    }

    /** Makes a member that was restored to the default directory visible under both default names. */
    void linkDefaultDirectory(ToolArguments given) {
        if (given.path("data-dir") == null) {
            DefaultDataDirectory.link(given.text("name"), dataDir);
        }
    }

    /** Completes a restored state for the engine that the flags select, and returns the seed of its log. */
    LogSeed seed(StorageBackend store, PluginCatalog plugins, ToolArguments given) throws IOException {
        if (bumpRevision == ClockRevision.AMOUNT) {
            RestoredStore restored = new RestoredStore(store);
            BumpFlags.awaitClock(restored.revision());
            restored.markRecovered();
        }
        ConsensusProvider engine = plugins.choose(Kind.CONSENSUS, ConsensusProvider.class, given.text("consensus"));
        return Restored.seed(store, founders(), engine.capabilities().contains(ConsensusCapability.LOG_ELSEWHERE));
    }

    /** Warns if a restored state holds Kubernetes data whose revision may move backward. */
    void warnOfStaleCaches(StorageBackend store, PrintStream messages) {
        if (bumpRevision == 0 && new RestoredStore(store).holdsKubernetes()) {
            messages.println("Warning: this is Kubernetes data, and its clients may have cached later revisions;"
                    + " to invalidate their caches, restore "
                    + (ExitStyle.isEtcds()
                            ? "with --bump-revision 1000000000 --mark-compacted"
                            : "without --bump-revision"));
        }
    }
}
