package dev.quoin.core.repair;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.transport.TransportException;
import dev.quoin.core.admission.RepairResponse;
import dev.quoin.core.admission.RepairResponse.Kind;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.peer.MembersRpc;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.repair.Applicant.State;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains a member ID for a process that has no usable data. It polls the other members in rounds until it has a
 * result, and changes nothing on disk. Confined to its own agent.
 *
 * <p>The process starts in {@code MAY_FOUND} if its data directory is new, and otherwise in {@code MUST_JOIN}. The
 * {@link Phase phases} have these transitions:
 *
 * <ul>
 *   <li>{@code MAY_FOUND} to {@code MUST_JOIN}: a member reports that this member has started before.
 *   <li>{@code MAY_FOUND} to {@code FOUNDING}: every other initial member reports that it is empty, or the process is
 *       admitted.
 *   <li>{@code MUST_JOIN} to {@code DONE}: the process is admitted. In both phases, that means that the leader grants
 *       an ID, or that no leader decides and the responses show that the listed ID is unused.
 *   <li>{@code MUST_JOIN} to {@code DONE}, removed: the leader reports that the former ID is not a member, or the
 *       process knows that it was removed and no leader takes up its request.
 *   <li>{@code MAY_FOUND} or {@code MUST_JOIN} to {@code DUPLICATE}: the leader has reported for a minute that another
 *       process runs as this member.
 * </ul>
 *
 * <p>The invariants are:
 *
 * <ul>
 *   <li>A process that has been in {@code MUST_JOIN} never founds a cluster, and never reports that it is empty.
 *   <li>To found a cluster, the process needs a response from every other initial member. A majority is not enough:
 *       members that have lost their data look like new ones, and the one that does not respond may hold the last copy.
 *   <li>At most one round is in progress, and none in {@code FOUNDING}, {@code DUPLICATE} or {@code DONE}.
 * </ul>
 */
public final class Rejoin implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Rejoin.class);
    private static final long RETRY_NANOS = 250_000_000L;
    private static final long REPEAT_LOG_NANOS = 30_000_000_000L;
    /** A removed member exits if no leader has taken up its request for this long. */
    private static final long REMOVED_TIMEOUT_NANOS = 10_000_000_000L;

    /** Much longer than the leader needs to notice that the previous process of this member has ended. */
    private static final long DUPLICATE_NANOS = 60_000_000_000L;

    private static final int INBOX = 4;
    private static final String QUORUM_LOSS = "; if a majority of the members has lost its data, follow \"Recover from"
            + " quorum loss\" in docs/recovery.md";

    private enum Phase {
        /** Nothing shows that this member has existed before. */
        MAY_FOUND,
        /** The member has existed before, so only its cluster can admit it. */
        MUST_JOIN,
        /**
         * The process has stopped asking, because it would replace the real member at that member's next restart. It
         * does not exit, because a service manager would start it again.
         */
        DUPLICATE,
        /** The process founds or joins a cluster as a new member. Slower founders need to hear that it is empty. */
        FOUNDING,
        /** The result is to stay removed, or to join a cluster in which this member has existed before. */
        DONE
    }

    private final Host host;
    private final PeerTransport transport;
    private final Applicant applicant;
    private final RepairRequest request;
    private final Agent agent;
    private final CompletableFuture<Admission> result = new CompletableFuture<>();

    /** The URLs in the last member lists. The initial cluster may be out of date. */
    private List<URI> learnedUrls = List.of();

    /** Also read by the transport's threads. */
    private volatile Phase phase;

    /** True if the leader last reported this member as still connected. */
    private boolean contested;

    private long contestedAt;
    private boolean listening;
    private long heardLeaderAt;
    private String logged = "";
    private long loggedAt;

    /**
     * Starts polling.
     *
     * @param transport a transport without an identity, which has not been started. The caller closes it, after it has
     *     closed this object
     */
    public Rejoin(Host host, PeerTransport transport, Applicant applicant) {
        this.host = host;
        this.transport = transport;
        this.applicant = applicant;
        MemberIdentity former = applicant.former();
        request = new RepairRequest(
                host.random("member-id").nextLong(1, Long.MAX_VALUE),
                former == null ? 0 : former.memberId(),
                applicant.peerUrls(),
                applicant.reason());
        phase = applicant.state() == State.NEW ? Phase.MAY_FOUND : Phase.MUST_JOIN;
        heardLeaderAt = host.clock().nanoTime();
        agent = host.startAgent("rejoin", INBOX, () -> {});
        agent.offer(this::poll);
    }

    /** Returns the result. It fails with a {@link TransportException} if the peer port cannot be bound. */
    public CompletableFuture<Admission> result() {
        return result;
    }

    private void poll() {
        Set<URI> urls = new LinkedHashSet<>(learnedUrls);
        applicant.others().forEach(urls::addAll);
        askAll(urls, url -> MembersRpc.query(transport, url), this::onMemberLists);
    }

    private void onMemberLists(Map<URI, KnownCluster> responses) {
        MemberIdentity former = applicant.former();
        Map<URI, KnownCluster> lists = new LinkedHashMap<>(responses);
        lists.values().removeIf(list -> list.members().isEmpty() || former != null && list.id() != former.clusterId());
        if (lists.isEmpty()) {
            foundIfAllAreEmpty(responses);
            return;
        }
        if (lists.values().stream().map(this::self).anyMatch(self -> self != null && self.hasStarted())) {
            phase = Phase.MUST_JOIN;
        }
        learnedUrls = lists.values().stream()
                .flatMap(list -> others(list).stream())
                .flatMap(member -> PeerDirectory.urls(member).stream())
                .distinct()
                .toList();
        String obstacle =
                lists.values().stream().map(KnownCluster::id).distinct().count() > 1
                        ? "the members at " + lists.keySet() + " belong to different clusters"
                        : applicant.obstacle().get();
        if (obstacle != null) {
            retry(obstacle);
        } else {
            askAll(lists.keySet(), this::askForRepair, verdicts -> onVerdicts(responses, lists, verdicts));
        }
    }

    private void foundIfAllAreEmpty(Map<URI, KnownCluster> responses) {
        List<List<URI>> missing = missing(applicant.others(), responses, Rejoin::isEmptyMember);
        if (phase != Phase.MAY_FOUND) {
            retry("no member of this member's cluster responds" + QUORUM_LOSS);
        } else if (!missing.isEmpty()) {
            retry("a new cluster needs all initial members, and those at " + missing
                    + " do not respond; if the cluster existed before, start them" + QUORUM_LOSS);
        } else {
            finish(new Admission.Found());
        }
    }

    private void onVerdicts(
            Map<URI, KnownCluster> responses, Map<URI, KnownCluster> lists, Map<URI, RepairResponse> verdicts) {
        URI decider = verdicts.entrySet().stream()
                .min(Comparator.comparing(entry -> entry.getValue().kind()))
                .map(Map.Entry::getKey)
                .orElse(lists.keySet().iterator().next());
        RepairResponse verdict = verdicts.getOrDefault(decider, RepairResponse.of(Kind.NO_OPINION));
        KnownCluster cluster =
                lists.getOrDefault(decider, lists.values().iterator().next());
        KnownMember self = self(cluster);
        if (isDuplicate(verdict)) {
            phase = Phase.DUPLICATE;
            reportDuplicate(verdict.reason());
        } else if (verdict.kind() == Kind.JOIN) {
            join(cluster, verdict.memberId(), lists);
        } else if (verdict.kind() == Kind.WAIT || verdict.kind() == Kind.CONNECTED) {
            heardLeaderAt = host.clock().nanoTime();
            retry(verdict.reason());
        } else if (verdict.kind() == Kind.NOT_A_MEMBER && applicant.former() != null) {
            finish(new Admission.Removed());
        } else if (verdict.kind() == Kind.NOT_A_MEMBER) {
            retry("the cluster has no member with the peer URLs " + applicant.peerUrls()
                    + "; it was removed or never added: add it with quoinctl member add");
        } else if (verdict.kind() == Kind.NO_OPINION && self != null && isUnused(cluster, self, responses)) {
            join(cluster, self.id(), lists);
        } else {
            retry("no leader with --auto-repair responds, and a repair needs a healthy majority of the members"
                    + QUORUM_LOSS);
        }
    }

    /**
     * Returns true if the responses show that this member has never started. This lets a member join if the cluster has
     * no quorum without it, or if the leader does not support repairs.
     */
    private boolean isUnused(KnownCluster cluster, KnownMember self, Map<URI, KnownCluster> responses) {
        if (self.hasStarted() || self.id() == request.formerId()) {
            return false;
        }
        List<List<URI>> members = new ArrayList<>();
        others(cluster).forEach(other -> members.add(PeerDirectory.urls(other)));
        if (cluster.members().stream().noneMatch(KnownMember::hasStarted)) {
            // The list may be incomplete, because its sender is still applying the first entries of the log.
            members.addAll(applicant.others());
        } else if (halfOfVotersConfirm(cluster, self, responses)) {
            return true;
        }
        return missing(members, responses, list -> isEmptyMember(list) || self.equals(self(list)))
                .isEmpty();
    }

    /**
     * Returns true if half of the voters list this member as never started, and no response contradicts them. One of
     * these voters would belong to the majority that committed this member's attributes.
     */
    private boolean halfOfVotersConfirm(KnownCluster cluster, KnownMember self, Map<URI, KnownCluster> responses) {
        List<List<URI>> others = others(cluster).stream()
                .filter(member -> !member.isLearner())
                .map(PeerDirectory::urls)
                .toList();
        int confirming = others.size()
                - missing(others, responses, list -> self.equals(self(list))).size();
        int voters = others.size() + (self.isLearner() ? 0 : 1);
        return 2 * confirming >= voters
                && responses.values().stream()
                        .map(this::self)
                        .noneMatch(listed -> listed != null && listed.id() == self.id() && listed.hasStarted());
    }

    /** Returns the URLs of the members that have not sent an acceptable response. */
    private static List<List<URI>> missing(
            List<List<URI>> members, Map<URI, KnownCluster> responses, Predicate<KnownCluster> acceptable) {
        return members.stream()
                .filter(urls ->
                        urls.stream().map(responses::get).noneMatch(list -> list != null && acceptable.test(list)))
                .toList();
    }

    private void join(KnownCluster cluster, long memberId, Map<URI, KnownCluster> lists) {
        // A member that was added after the restore gets no history mark, so it must not wait for one.
        List<KnownCluster> restored = lists.values().stream()
                .filter(KnownCluster::restored)
                .filter(list -> list.members().stream().anyMatch(member -> member.id() == memberId))
                .toList();
        finish(new Admission.Join(
                new MemberIdentity(cluster.id(), memberId),
                others(cluster),
                !restored.isEmpty(),
                restored.stream().anyMatch(KnownCluster::sendsMarks)));
    }

    private void finish(Admission admission) {
        phase = phase == Phase.MAY_FOUND ? Phase.FOUNDING : Phase.DONE;
        result.complete(admission);
    }

    private boolean isDuplicate(RepairResponse verdict) {
        long now = host.clock().nanoTime();
        if (verdict.kind() != Kind.CONNECTED) {
            // A response without a leader's decision says nothing about the other process.
            contested &= verdict.kind() != Kind.WAIT;
            return false;
        }
        if (!contested) {
            contested = true;
            contestedAt = now;
        }
        return now - contestedAt >= DUPLICATE_NANOS;
    }

    private void reportDuplicate(String reason) {
        LOG.atError()
                .addKeyValue("reason", reason)
                .log("another process runs as this member, so this one will not join; stop one of them, and restart"
                        + " this process if it is the one to keep");
        agent.schedule(REPEAT_LOG_NANOS, () -> reportDuplicate(reason));
    }

    private void retry(String reason) {
        long now = host.clock().nanoTime();
        if (!reason.equals(logged) || now - loggedAt >= REPEAT_LOG_NANOS) {
            logged = reason;
            loggedAt = now;
            LOG.atWarn().addKeyValue("reason", reason).log("waiting to join the cluster");
        }
        if (applicant.state() == State.REMOVED && now - heardLeaderAt >= REMOVED_TIMEOUT_NANOS) {
            finish(new Admission.Removed());
            return;
        }
        try {
            if (phase == Phase.MAY_FOUND && !listening) {
                listening = true;
                transport.start(new EmptyMember(() -> phase == Phase.MAY_FOUND || phase == Phase.FOUNDING));
            }
            agent.schedule(RETRY_NANOS, this::poll);
        } catch (TransportException e) {
            result.completeExceptionally(e);
        }
    }

    private static boolean isEmptyMember(KnownCluster response) {
        return response.id() == 0;
    }

    private @Nullable KnownMember self(KnownCluster cluster) {
        return cluster.members().stream()
                .filter(member -> request.isAt(member.peerUrls()))
                .findFirst()
                .orElse(null);
    }

    private List<KnownMember> others(KnownCluster cluster) {
        List<KnownMember> others = new ArrayList<>(cluster.members());
        others.removeIf(member -> request.isAt(member.peerUrls()));
        return others;
    }

    private CompletableFuture<RepairResponse> askForRepair(URI url) {
        CompletableFuture<RepairResponse> response = new CompletableFuture<>();
        transport.call(url, RepairRequest.METHOD, request.encode(), new Completion<>() {
            @Override
            public void done(byte[] bytes) {
                response.complete(RepairResponse.decode(bytes));
            }

            @Override
            public void failed(ClusterException cause) {
                response.completeExceptionally(cause);
            }
        });
        return response;
    }

    /** Sends an RPC to each URL, and passes on the successful responses after all RPCs have ended or timed out. */
    private <T> void askAll(Collection<URI> urls, Function<URI, CompletableFuture<T>> rpc, Consumer<Map<URI, T>> next) {
        Map<URI, CompletableFuture<T>> calls = new LinkedHashMap<>();
        urls.forEach(url -> calls.put(url, rpc.apply(url)));
        CompletableFuture.allOf(calls.values().toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, _) -> agent.offer(() -> {
                    Map<URI, T> responses = new LinkedHashMap<>();
                    calls.forEach((url, call) -> {
                        if (!call.isCompletedExceptionally()) {
                            responses.put(url, call.resultNow());
                        }
                    });
                    next.accept(responses);
                }));
    }

    /** Stops polling. */
    @Override
    public void close() {
        agent.close();
    }
}
