package dev.quoin.control.repair;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.transport.TransportException;
import dev.quoin.control.admission.AdmissionRules;
import dev.quoin.control.admission.Applicant;
import dev.quoin.control.admission.Evidence;
import dev.quoin.control.admission.RepairResponse;
import dev.quoin.control.admission.RepairResponse.Kind;
import dev.quoin.control.admission.Verdict;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.MemberVersion;
import dev.quoin.core.peer.MembersRpc;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.peer.VersionRpc;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Gathers the evidence for a process without usable data, one round at a time, until {@link AdmissionRules#decide} lets
 * it start or refuses it. Changes nothing on disk. Confined to its own agent.
 */
public final class Enrollment implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Enrollment.class);
    private static final long REPAIR_RETRY_NANOS = 250_000_000L;
    private static final long JOIN_RETRY_NANOS = 1_000_000_000L;
    private static final long REPEAT_LOG_NANOS = 30_000_000_000L;
    private static final int INBOX = 4;

    private final Clock clock;
    private final PeerTransport transport;
    private final Applicant configured;
    private final BiPredicate<List<String>, List<String>> equal;
    private final Supplier<@Nullable String> obstacle;
    private final long newId;
    private final Agent agent;
    private final CompletableFuture<Verdict> result = new CompletableFuture<>();

    /** Stays true once set, so that a member that has lost its data never reports that it is new. */
    private volatile boolean existed;

    /** The configured applicant, with the URLs that the last lists have registered for it. */
    private Applicant applicant;

    /** The members in the last lists. The initial cluster may be out of date. */
    private List<KnownMember> learned = List.of();

    private Map<String, KnownCluster> responses = Map.of();
    private Map<String, MemberVersion> versions = Map.of();
    private @Nullable Long contestedAt;
    private long heardLeaderAt;
    private boolean listening;
    private String logged = "";
    private long loggedAt;

    /**
     * Starts the first round.
     *
     * @param transport a transport without an identity, which has not been started; close it after this object
     * @param obstacle returns a local reason why a repair must not begin now, or null
     * @param equal compares lists of peer URLs whose texts differ; it may block
     */
    public Enrollment(
            Host host,
            PeerTransport transport,
            Applicant applicant,
            Supplier<@Nullable String> obstacle,
            BiPredicate<List<String>, List<String>> equal) {
        this.clock = host.clock();
        this.transport = transport;
        this.applicant = applicant;
        this.configured = applicant;
        this.equal = equal;
        this.obstacle = obstacle;
        newId = host.random("member-id").nextLong(1, Long.MAX_VALUE);
        heardLeaderAt = clock.nanoTime();
        agent = host.startAgent("enrollment", INBOX, () -> {});
        agent.offer(this::poll);
    }

    /** Returns {@code Found}, {@code Join} or {@code Refuse}. Fails if the peer port cannot be bound. */
    public CompletableFuture<Verdict> result() {
        return result;
    }

    private void poll() {
        Stream<KnownMember> peers = Stream.concat(learned.stream(), applicant.others().stream());
        askAll(peers.flatMap(peer -> PeerDirectory.urls(peer).stream()), MembersRpc::query, lists -> {
            responses = lists;
            applicant =
                    configured.withRegisteredUrls(evidence(null, null).lists().values(), equal);
            askAll(members(), VersionRpc::query, reported -> {
                versions = reported;
                act(evidence(null, obstacle.get()));
            });
        });
    }

    private RepairRequest request() {
        MemberIdentity former = applicant.former();
        return new RepairRequest(
                newId, former == null ? 0 : former.memberId(), applicant.peerUrls(), applicant.reason());
    }

    private Stream<URI> members() {
        return evidence(null, null).lists().keySet().stream().map(URI::create);
    }

    private Evidence.Empty evidence(@Nullable Map<String, RepairResponse> repairs, @Nullable String localObstacle) {
        long now = clock.nanoTime();
        Duration contested = Duration.ofNanos(contestedAt == null ? 0 : now - contestedAt);
        Evidence.Past past = new Evidence.Past(existed, Duration.ofNanos(now - heardLeaderAt), contested);
        return new Evidence.Empty(applicant, past, responses, versions, repairs, localObstacle);
    }

    private void act(Evidence.Empty round) {
        existed = !round.isNew();
        if (!round.lists().isEmpty()) {
            learned = round.lists().values().stream()
                    .flatMap(list -> applicant.others(list).stream())
                    .toList();
        }
        switch (AdmissionRules.decide(round)) {
            case Verdict.Repair _ -> askAll(members(), request()::send, this::onRepairResponses);
            case Verdict.Wait wait when wait.cause() == Verdict.Cause.DUPLICATE_PROCESS -> standBy(wait.reason());
            case Verdict.Wait wait -> retry(wait);
            case Verdict verdict -> result.complete(verdict);
        }
    }

    private void onRepairResponses(Map<String, RepairResponse> repairs) {
        for (RepairResponse response : repairs.values()) {
            if (response.kind() == Kind.WAIT) {
                heardLeaderAt = clock.nanoTime();
                contestedAt = null;
            } else if (response.kind() == Kind.CONNECTED) {
                heardLeaderAt = clock.nanoTime();
                contestedAt = contestedAt == null ? heardLeaderAt : contestedAt;
            }
        }
        MemberIdentity former = applicant.former();
        if (former != null && repairs.values().stream().anyMatch(response -> response.kind() == Kind.CONNECTED)) {
            // The leader's connection may lead to this machine's last process. A response proves that it does not.
            askAll(applicant.peerUrls().stream().map(URI::create), MembersRpc::query, atOwnUrls -> {
                if (atOwnUrls.values().stream().anyMatch(list -> list.id() == former.clusterId())) {
                    standBy("a running member responds at the peer URLs " + applicant.peerUrls());
                } else {
                    act(evidence(repairs, null));
                }
            });
            return;
        }
        if (repairs.values().stream().anyMatch(response -> response.kind() != Kind.NO_OPINION)) {
            act(evidence(repairs, null));
            return;
        }
        // The lists decide. A peer has just vouched for its current list, which may be newer than the one that it sent.
        askAll(members(), MembersRpc::query, lists -> {
            Evidence.Empty round = evidence(repairs, null);
            if (lists.equals(round.lists())) {
                act(round);
            } else {
                agent.schedule(REPAIR_RETRY_NANOS, this::poll);
            }
        });
    }

    /** Stops asking, which would replace the real member at its next restart. An exit would only cause a restart. */
    private void standBy(String reason) {
        existed = true;
        LOG.atError()
                .addKeyValue("reason", reason)
                .log("another process runs as this member, so this one will not join; stop one of them, and restart"
                        + " this process if it is the one to keep");
        agent.schedule(REPEAT_LOG_NANOS, () -> standBy(reason));
    }

    private void retry(Verdict.Wait wait) {
        long now = clock.nanoTime();
        if (!wait.reason().equals(logged) || now - loggedAt >= REPEAT_LOG_NANOS) {
            logged = wait.reason();
            loggedAt = now;
            // Founders never start at the same moment, so a short wait is normal.
            Level level = existed || now - heardLeaderAt >= REPEAT_LOG_NANOS ? Level.WARN : Level.INFO;
            LOG.atLevel(level).addKeyValue("reason", logged).log("waiting to join the cluster");
        }
        try {
            if (!existed && !listening) {
                listening = true;
                transport.start(new EmptyMember(() -> !existed));
            }
            agent.schedule(applicant.repairs() ? REPAIR_RETRY_NANOS : JOIN_RETRY_NANOS, this::poll);
        } catch (TransportException e) {
            result.completeExceptionally(e);
        }
    }

    /** Sends an RPC to each URL, and passes on the successful responses after all RPCs have ended or timed out. */
    private <T> void askAll(
            Stream<URI> urls, BiFunction<PeerTransport, URI, CompletableFuture<T>> rpc, Consumer<Map<String, T>> next) {
        Map<String, CompletableFuture<T>> calls = new TreeMap<>();
        urls.forEach(url -> calls.computeIfAbsent(url.toString(), _ -> rpc.apply(transport, url)));
        CompletableFuture.allOf(calls.values().toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, _) -> agent.offer(() -> {
                    Map<String, T> results = new TreeMap<>();
                    calls.forEach((url, call) -> {
                        if (call.isCompletedExceptionally()) {
                            failed(url, call.exceptionNow());
                        } else {
                            results.put(url, call.resultNow());
                        }
                    });
                    next.accept(results);
                }));
    }

    private void failed(String url, Throwable error) {
        LOG.atLevel(applicant.repairs() || applicant.state() == Applicant.State.NEW ? Level.DEBUG : Level.WARN)
                .addKeyValue("address", url)
                .addKeyValue("error", String.valueOf(error.getMessage()))
                .log("failed to get cluster response");
    }

    @Override
    public void close() {
        agent.close();
    }
}
