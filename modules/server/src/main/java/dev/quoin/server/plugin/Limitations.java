package dev.quoin.server.plugin;

import dev.quoin.api.Provider;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Describes the optional features that a plugin lacks, and the consequences for an operator. */
final class Limitations {
    private static final long MINIMUM_QUOTA = 2L << 30;

    private static final Map<String, String> CONSEQUENCES = Map.of(
            "CHECKPOINT", "no effect, because snapshots and backups do not need it",
            "RECLAIM", "defrag succeeds, but returns no disk space",
            "FILE_TRANSFER", "a new or lagging member receives the store as rows, which is slower than files",
            "BULK_LOAD", "restores and imports use ordinary writes, which is slower",
            "MEMBER_CHANGES", "members cannot be added, removed or repaired automatically",
            "LEADER_TRANSFER", "move-leader and leader priorities are refused",
            "GOING_ON_ALONE", "--force-new-cluster is refused",
            "LOG_VIEW", "quoinutl cannot read the log",
            "LOG_SEED", "snapshots cannot be restored, and etcd's data cannot be imported");

    private Limitations() {}

    /** Returns the consequence of each missing capability, by the capability's name. */
    static Map<String, String> missing(Provider provider) {
        List<Enum<?>> lacking = new ArrayList<>();
        if (provider instanceof StorageBackendProvider backend) {
            lacking.addAll(List.of(StorageCapability.values()));
            lacking.removeAll(backend.capabilities());
        }
        if (provider instanceof ConsensusProvider engine) {
            // LOG_ELSEWHERE describes an engine, and adds no feature.
            lacking.addAll(EnumSet.complementOf(EnumSet.of(ConsensusCapability.LOG_ELSEWHERE)));
            lacking.removeAll(engine.capabilities());
        }
        Map<String, String> missing = new TreeMap<>();
        lacking.forEach(each -> missing.put(each.name(), Objects.requireNonNull(CONSEQUENCES.get(each.name()))));
        return missing;
    }

    /** Returns the largest default quota that a voter with this backend allows. */
    static long testedBytes(StorageBackendProvider backend) {
        return Math.max(MINIMUM_QUOTA, backend.testedBytes());
    }

    /** Returns one line for each limitation. */
    static List<String> lines(FoundProvider plugin) {
        List<String> lines = new ArrayList<>();
        missing(plugin.provider()).forEach((name, consequence) -> lines.add("lacks " + name + ": " + consequence));
        if (plugin.provider() instanceof StorageBackendProvider backend) {
            lines.add(String.format(
                    Locale.ROOT,
                    "default quota: at most %.1f GiB, unless a majority of the voters allows more",
                    testedBytes(backend) / (double) (1 << 30)));
        }
        if (!plugin.inModule()
                && JarManifest.value(plugin.where(), ApiVersion.MANIFEST_ENTRY).isEmpty()) {
            lines.add("lacks " + ApiVersion.MANIFEST_ENTRY + " in its manifest: its API version is not checked");
        }
        return lines;
    }
}
