package dev.quoin.control.corruption;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.ReadView;
import dev.quoin.control.admission.AdmissionRules;
import dev.quoin.control.admission.Evidence;
import dev.quoin.control.admission.Verdict;
import dev.quoin.control.corruption.HashReply.State;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.peer.MembersRpc;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.core.store.Store;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers the evidence for a member with data, before it votes or serves clients. Peers that do not respond are
 * skipped, because they may be running the same check. Each comparison runs, and reports its verdict, on its own agent.
 */
public final class InitialCheck {
    private static final Logger LOG = LoggerFactory.getLogger(InitialCheck.class);
    private static final int INBOX = 4;
    private static final long TICK = 200_000_000L;
    private static final String REMEDY =
            " in an earlier check: it has diverged, and they do not confirm its hash now; its files may hold the only copy of acknowledged writes: follow \"Repair a corrupt member\" in docs/recovery.md;"
                    + " to use this data anyway, as with --force-new-cluster, delete member/store/diverged in the data directory";

    private final Host host;
    private final PeerHub peers;
    private final MemberIdentity self;
    private final List<KnownMember> members;
    private final List<Long> removed;
    private final long timeoutNanos;
    private long waitingSince;
    private boolean needsMajority;

    /** Reads the member list from {@code state}. The timeout does not include the hashing time. */
    public InitialCheck(Host host, PeerHub peers, MemberIdentity self, ReadView state, long timeoutNanos) {
        this.host = host;
        this.peers = peers;
        this.self = self;
        this.members = ClusterTable.members(state).stream().map(KnownMember::of).toList();
        this.removed = ClusterTable.removed(state);
        this.timeoutNanos = timeoutNanos;
    }

    /** Compares the member list of imported data with those of the peers. */
    public void compareMembers(Consumer<Verdict> done) {
        Map<String, CompletableFuture<KnownCluster>> calls = new TreeMap<>();
        members.stream()
                .filter(member -> member.id() != self.memberId())
                .flatMap(member -> PeerDirectory.urls(member).stream())
                .forEach(url -> calls.put(url.toString(), MembersRpc.query(peers, url)));
        begin(
                () -> calls.values().stream().allMatch(CompletableFuture::isDone) || isLate(0) ? lists(calls) : null,
                done);
    }

    private Evidence lists(Map<String, CompletableFuture<KnownCluster>> calls) {
        Map<String, KnownCluster> lists = new TreeMap<>();
        calls.forEach((url, call) -> {
            if (!call.isDone() || call.isCompletedExceptionally()) {
                LOG.atWarn()
                        .addKeyValue("address", url)
                        .log("cannot compare membership with remote peer; it does not respond");
            } else if (lists.computeIfAbsent(url, _ -> call.join()).id() != self.clusterId()) {
                LOG.atWarn().addKeyValue("address", url).log("peer URL belongs to another cluster");
            }
        });
        return new Evidence.Imported(self, members, removed, lists);
    }

    /** Compares the hash of the store with those of the peers that have its revision and its compacted revision. */
    public void compareHashes(Store store, HashKeeper keeper, boolean repairs, Consumer<Verdict> done) {
        String name = Long.toHexString(self.memberId());
        LOG.atInfo().addKeyValue("local-member-id", name).log("starting initial corruption check");
        HashPoint present = new HashPoint(store.revision(), store.compacted());
        Map<Long, List<URI>> others = PeerDirectory.others(store, self.memberId());
        // The transport then names each receiver, so that a member at another member's URL does not count twice.
        others.forEach(peers::setPeer);
        HashRound round = new HashRound(present, host.clock().nanoTime(), others);
        begin(() -> hashes(round, keeper, repairs), verdict -> {
            if (verdict instanceof Verdict.Join) {
                LOG.atInfo()
                        .addKeyValue("local-member-id", name)
                        .log(
                                keeper.hasIncomparableHash()
                                        ? "initial corruption check ended without a result"
                                        : "initial corruption checking passed; no corruption");
            }
            done.accept(verdict);
        });
    }

    /** Compares the hash of a store that failed an earlier check. A majority of the voters must confirm it. */
    public void confirmHash(Store store, HashKeeper keeper, boolean repairs, BackendHome home, Consumer<Verdict> done) {
        needsMajority = true;
        compareHashes(store, keeper, repairs, verdict -> {
            if (verdict instanceof Verdict.Join) {
                home.setDiverged(false);
            }
            done.accept(
                    verdict instanceof Verdict.Refuse refusal
                            ? new Verdict.Refuse(refusal.cause(), refusal.reason() + REMEDY)
                            : verdict);
        });
    }

    private @Nullable Evidence hashes(HashRound round, HashKeeper keeper, boolean repairs) {
        HashReply own = keeper.ownHash(round);
        if (!needsMajority) {
            peers.announceStart();
        }
        round.query(peers);
        if (own.state() != State.KNOWN) {
            waitingSince = host.clock().nanoTime();
            return null;
        } else if (!round.isOver() && !isLate(2 * keeper.lastNanos())) {
            return null;
        }
        for (long peer : round.members()) {
            HashReply reply = round.replies().getOrDefault(peer, HashReply.PENDING);
            if (reply.state() != State.KNOWN || reply.hash() != own.hash()) {
                LOG.atWarn()
                        .addKeyValue("local-member-id", Long.toHexString(self.memberId()))
                        .addKeyValue("local-member-revision", round.point().revision())
                        .addKeyValue(
                                "local-member-compact-revision", round.point().compacted())
                        .addKeyValue("remote-peer-id", Long.toHexString(peer))
                        .log(warning(reply.state()));
            }
        }
        Set<Long> voters = new HashSet<>();
        members.stream().filter(member -> !member.isLearner()).forEach(member -> voters.add(member.id()));
        Map<Long, Integer> hashes = round.hashes(self.memberId(), own.hash());
        List<Long> outvoted = HashVerdict.outvoted(hashes, voters);
        boolean differs = Set.copyOf(hashes.values()).size() > 1 || (needsMajority && outvoted == null);
        return new Evidence.Hashes(self, repairs, differs, outvoted);
    }

    private static String warning(State state) {
        return switch (state) {
            case KNOWN -> "found different hash values from remote peer";
            case GONE -> "cannot compare hash with remote peer: it has compacted further";
            case FROM_ETCD -> "cannot compare hash with remote peer: it runs etcd, and the store has no keys";
            case SILENT -> "cannot compare hash with remote peer: it does not respond";
            case PENDING -> "cannot compare hash with remote peer: it is behind, or takes too long";
        };
    }

    private boolean isLate(long extraNanos) {
        return host.clock().nanoTime() - waitingSince >= timeoutNanos + extraNanos;
    }

    private void begin(Supplier<@Nullable Evidence> source, Consumer<Verdict> done) {
        waitingSince = host.clock().nanoTime();
        Agent agent = host.startAgent("initial-check", INBOX, () -> {});
        agent.offer(() -> poll(agent, source, done));
    }

    private static void poll(Agent agent, Supplier<@Nullable Evidence> source, Consumer<Verdict> done) {
        Evidence evidence = source.get();
        if (evidence == null) {
            agent.schedule(TICK, () -> poll(agent, source, done));
        } else {
            agent.close();
            done.accept(AdmissionRules.decide(evidence));
        }
    }
}
