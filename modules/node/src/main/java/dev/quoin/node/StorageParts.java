package dev.quoin.node;

import dev.quoin.api.host.Host;
import dev.quoin.control.corruption.HashKeeper;
import dev.quoin.control.corruption.HashPolicy;
import dev.quoin.core.audit.AuditedWatches;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.cluster.PeerVersions;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.kv.KvCounts;
import dev.quoin.core.lease.Lessor;
import dev.quoin.core.maintenance.Compactor;
import dev.quoin.core.memory.HeapLimit;
import dev.quoin.core.quota.ClientLimits;
import dev.quoin.core.quota.PrefixQuotas;
import dev.quoin.core.quota.UsageScans;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.rpc.WatchPermissions;
import dev.quoin.core.rpc.WatchTokens;
import dev.quoin.core.snapshot.FileTransfers;
import dev.quoin.core.snapshot.ReplaceableBackend;
import dev.quoin.core.sort.Scratch;
import dev.quoin.core.store.HashCache;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.core.watch.WatchHub;
import dev.quoin.core.watch.WatchLimits;
import dev.quoin.core.watch.WatchRules;
import java.nio.file.Path;

/** The first stage of assembly: the store and the components that depend only on it. */
final class StorageParts {
    private static final int SORT_HEAP_DIVISOR = 8;

    final Tuning tuning;
    final ReplaceableBackend backend;
    final Store store;
    final KvCounts counts = new KvCounts();
    final ResponseHeaders headers;
    final StateRules rules;
    final PeerVersions peerVersions = new PeerVersions();
    final HashPolicy hashPolicy;
    final HashKeeper hashes;
    final HashCache hashCache = new HashCache();
    final Lessor lessor;
    final PrefixQuotas quotas;
    final ClientLimits limits;
    final UsageScans usage;
    final Compactor compactor;
    final HeapLimit heap;
    final WatchHub watches;
    final AuthParts auth;

    StorageParts(NodeConfig config, NodeEnvironment environment, CloseStack parts) {
        Host host = environment.host();
        MemberInfo member = config.member();
        FeatureOptions options = config.options();
        tuning = Tuning.of(host.knobs());
        backend = parts.add(new ReplaceableBackend(host, environment.home()));
        environment.peers().respond(FileTransfers.OFFER, backend.transfers()::respond);
        store = Store.open(backend, tuning, options.store().recordCacheBytes());
        headers = new ResponseHeaders(member.identity().clusterId(), member.id());
        try (StoreView view = store.openView()) {
            rules = new StateRules(view.backend());
        }
        auth = new AuthParts(options.auth(), options.requests().timeout(), environment, backend, rules, parts);
        long maxHashedBytes = tuning.scanAboveBytes() == 0 ? Long.MAX_VALUE : tuning.scanAboveBytes();
        hashPolicy = new HashPolicy(store, peerVersions, maxHashedBytes);
        hashes = parts.add(new HashKeeper(host, store, hashCache::keep));
        quotas = parts.add(new PrefixQuotas(host, store));
        limits = parts.add(new ClientLimits(host, store));
        usage = parts.add(new UsageScans(host, store));
        lessor = parts.add(new Lessor(host, store, options.cluster().electionTimeout()));
        compactor = parts.add(new Compactor(host, store, tuning.compactionRest()));
        WatchLimits watchLimits = WatchLimits.of(
                        options.requests().maxBytes(), options.watch().heapBytes())
                .withProgressInterval(options.watch().progressInterval())
                .tuned(tuning);
        WatchRules rules = AuditedWatches.of(
                auth.authentication::watchRefusal, auth.external::shownCaller, environment.audit(), host.clock());
        heap = new HeapLimit(
                options.requests().totalHeapBytes(),
                options.requests().storeHeapBytes(),
                options.watch().heapBytes(),
                host.meters());
        Path scratch = environment.home().scratchDirectory();
        if (scratch != null) {
            long memory = Math.min(tuning.sortBytes(), options.requests().totalHeapBytes() / SORT_HEAP_DIVISOR);
            store.sortIn(Scratch.on(host.disk(), scratch, memory, heap));
        }
        watches = parts.add(new WatchHub(
                store,
                host,
                headers,
                watchLimits,
                rules,
                new WatchTokens(auth.authentication),
                new WatchPermissions(auth.authentication),
                heap));
    }

    /** Starts the hash of a compaction, if the corruption check needs it. Called by the apply thread. */
    void compacting(long revision) {
        if (hashPolicy.prefersScan()) {
            hashes.skipCompaction();
        } else {
            hashes.compacting(revision);
        }
    }
}
