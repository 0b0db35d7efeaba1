package dev.quoin.control.corruption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerRequest;
import dev.quoin.api.peer.PeerResponse;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.control.admission.AdmissionRules;
import dev.quoin.control.admission.Evidence;
import dev.quoin.control.admission.Verdict;
import dev.quoin.control.corruption.HashReply.State;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.peer.HistoryGuard;
import dev.quoin.core.peer.HistoryGuard.Sender;
import dev.quoin.core.peer.MembersRpc;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers the evidence on the peers of a restored member that announce no history: those that etcdutl or a release
 * without history IDs restored. Runs on the given agent until the member is confirmed.
 */
public final class RestoreCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreCheck.class);
    private static final long TICK = Duration.ofMillis(200).toNanos();

    /** The time after which a missing hash is logged, in addition to the hashing time. The check then continues. */
    private static final long WARN_AFTER = Duration.ofSeconds(2).toNanos();

    /** The delay before a refused peer is checked again. An etcd member that was restored since looks unchanged. */
    private static final long RETRY_DELAY = Duration.ofSeconds(30).toNanos();

    private final Agent agent;
    private final Clock clock;
    private final Store store;
    private final PeerTransport peers;
    private final HashKeeper hashes;
    private final HistoryGuard guard;
    private final long ownId;
    private final Map<Sender, Attempt> attempts = new HashMap<>();
    private final Map<Sender, Long> refusedAt = new HashMap<>();

    /** The state does not change while the member is unconfirmed, so its hash is computed once. */
    private HashReply own = HashReply.PENDING;

    private int attemptCount;

    /** The requests to one peer. */
    private record Attempt(
            HashRound round,
            CompletableFuture<KnownCluster> list,
            CompletableFuture<Boolean> sameHash,
            CompletableFuture<Boolean> hasLaterRevision) {}

    /** Creates the check. */
    public RestoreCheck(
            Agent agent,
            Clock clock,
            Store store,
            PeerTransport peers,
            HashKeeper hashes,
            HistoryGuard guard,
            long ownId) {
        this.agent = agent;
        this.clock = clock;
        this.store = store;
        this.peers = peers;
        this.hashes = hashes;
        this.guard = guard;
        this.ownId = ownId;
    }

    /** Starts the check if this member needs it. */
    public void start() {
        if (guard.isUnconfirmed()) {
            agent.schedule(TICK, this::poll);
        }
    }

    private void poll() {
        Set<Sender> senders = guard.unverified();
        attempts.keySet().retainAll(senders);
        refusedAt.values().removeIf(time -> clock.nanoTime() - time > RETRY_DELAY);
        for (Sender sender : senders) {
            if (!refusedAt.containsKey(sender) && guard.isUnconfirmed()) {
                advance(sender);
            }
        }
        start();
    }

    private void advance(Sender sender) {
        HashPoint point = new HashPoint(store.revision(), store.compacted());
        if (own.state() != State.KNOWN) {
            own = hashes.query(point);
            return;
        }
        Attempt attempt = attempts.computeIfAbsent(sender, key -> begin(key.memberId(), point));
        if (attempt == null) {
            refuse(sender, "it is not in the restored member list");
            return;
        }
        attempt.round.query(peers);
        HashReply reply = attempt.round.replies().getOrDefault(sender.memberId(), HashReply.PENDING);
        if (reply.state() == State.KNOWN || reply.state() == State.GONE) {
            attempt.sameHash.complete(reply.state() == State.KNOWN && reply.hash() == own.hash());
        }
        Verdict verdict = AdmissionRules.decide(new Evidence.Restored(
                ownId,
                store.revision() > Store.FIRST_REVISION,
                sourceAwaitsMember(),
                response(attempt.sameHash),
                response(attempt.list),
                response(attempt.hasLaterRevision)));
        if (verdict instanceof Verdict.Join) {
            LOG.atInfo()
                    .addKeyValue("remote-peer-id", Long.toHexString(sender.memberId()))
                    .log("accepting a member without a history ID, which has the same hash at the restored revision");
            guard.verified(sender);
        } else if (verdict instanceof Verdict.Refuse refusal) {
            refuse(sender, refusal.reason());
        } else if (reply.state() == State.SILENT
                || attempt.list.isCompletedExceptionally()
                || attempt.hasLaterRevision.isCompletedExceptionally()) {
            guard.refuse(sender.memberId(), "it does not respond to the comparison of hashes");
            attempts.remove(sender);
        } else if (verdict instanceof Verdict.Wait wait
                && !attempt.sameHash.isDone()
                && clock.nanoTime() - attempt.round.begunNanos() > WARN_AFTER + 2 * hashes.lastNanos()) {
            guard.refuse(sender.memberId(), wait.reason());
        }
    }

    private static <T> @Nullable T response(CompletableFuture<T> call) {
        return call.isDone() && !call.isCompletedExceptionally() ? call.join() : null;
    }

    private @Nullable Attempt begin(long member, HashPoint point) {
        List<URI> urls = PeerDirectory.others(store, ownId).getOrDefault(member, List.of());
        if (urls.isEmpty()) {
            return null;
        }
        URI url = urls.get(Math.floorMod(attemptCount++, urls.size()));
        CompletableFuture<Boolean> sameHash = new CompletableFuture<>();
        // Ask for the revision after the hash, so that the peer cannot have reached the hashed state in between.
        CompletableFuture<Boolean> later = sameHash.thenCompose(_ -> mayHaveRevision(url, point.revision() + 1));
        HashRound round = new HashRound(point, clock.nanoTime(), Map.of(member, urls));
        return new Attempt(round, MembersRpc.query(peers, url), sameHash, later);
    }

    private boolean sourceAwaitsMember() {
        try (StoreView view = store.openView()) {
            return ClusterHistory.sourceAwaitsMember(view.backend());
        }
    }

    /** Uses etcd's endpoint, because the hash RPC does not distinguish a future revision from a pending hash. */
    private CompletableFuture<Boolean> mayHaveRevision(URI url, long revision) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        byte[] body = ("{\"revision\":" + revision + "}").getBytes(US_ASCII);
        peers.request(url, new PeerRequest("GET", "/members/hashkv", "application/json", body, ""), new Completion<>() {
            @Override
            public void done(PeerResponse response) {
                result.complete(!new String(response.body(), US_ASCII).contains("is a future revision"));
            }

            @Override
            public void failed(ClusterException cause) {
                result.completeExceptionally(cause);
            }
        });
        return result;
    }

    private void refuse(Sender sender, String reason) {
        guard.refuse(sender.memberId(), reason);
        attempts.remove(sender);
        refusedAt.put(sender, clock.nanoTime());
    }
}
