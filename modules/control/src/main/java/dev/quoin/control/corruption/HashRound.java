package dev.quoin.control.corruption;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.control.corruption.HashReply.State;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One round of hash comparison. Polls each peer for its hash at one {@link HashPoint}, until the peer returns the hash,
 * has compacted past that point, or has failed repeatedly. Thread-safe.
 *
 * <p>If this member's hash is {@linkplain dev.quoin.core.store.KeyHash.Result#isAmbiguous ambiguous}, an etcd member's
 * hash counts only if a Quoin member has the same. Quoin members have only one hash at each point, so theirs always
 * count.
 */
final class HashRound {
    private static final int MAX_FAILURES = 5;

    private final HashPoint point;
    private final long begunNanos;
    private final Map<Long, List<URI>> others;
    private final Map<Long, HashReply> replies = new HashMap<>();
    private final Map<Long, Integer> failures = new HashMap<>();
    private final Set<Long> inFlight = new HashSet<>();
    private final Map<Long, Progress> progress = new HashMap<>();

    /** The low 32 bits of each peer's applied index, from its last {@code PENDING} response. */
    private final Map<Long, Integer> appliedBits = new HashMap<>();

    private boolean isDiscarded;
    /** This member's hash if it is ambiguous, or null. */
    private @Nullable Integer ambiguousHash;

    private record Progress(long matchIndex, long sinceNanos) {}

    /**
     * Creates a round.
     *
     * @param others the peer URLs by member ID
     */
    HashRound(HashPoint point, long begunNanos, Map<Long, List<URI>> others) {
        this.point = point;
        this.begunNanos = begunNanos;
        this.others = others;
    }

    HashPoint point() {
        return point;
    }

    long begunNanos() {
        return begunNanos;
    }

    /** Sends a request to each peer, except those that have given a final response or have a request in flight. */
    void query(PeerTransport peers) {
        others.forEach((id, urls) -> {
            URI url = begin(id, urls);
            if (url != null) {
                peers.call(url, point.method(), point.encode(), new Completion<>() {
                    @Override
                    public void done(byte[] response) {
                        onResponse(id, HashReply.decode(response));
                    }

                    @Override
                    public void failed(ClusterException cause) {
                        onResponse(id, HashReply.SILENT);
                    }
                });
            }
        });
    }

    private synchronized @Nullable URI begin(long id, List<URI> urls) {
        if (replies.containsKey(id) || urls.isEmpty() || !inFlight.add(id)) {
            return null;
        }
        return urls.get(failures.getOrDefault(id, 0) % urls.size());
    }

    private synchronized void onResponse(long id, HashReply reply) {
        inFlight.remove(id);
        switch (reply.state()) {
            case KNOWN, FROM_ETCD, GONE -> replies.put(id, isDiscarded ? HashReply.SILENT : reply);
            case PENDING -> {
                failures.remove(id);
                appliedBits.put(id, reply.hash());
            }
            case SILENT -> {
                if (failures.merge(id, 1, Integer::sum) >= MAX_FAILURES) {
                    replies.put(id, reply);
                }
            }
        }
    }

    /** Treats all peers as silent, also those that have responded or will respond. */
    synchronized void discard() {
        isDiscarded = true;
        others.keySet().forEach(id -> replies.put(id, HashReply.SILENT));
    }

    /** Records that this member's hash is ambiguous. Must precede any use of the responses. */
    synchronized void markAmbiguous(int ownHash) {
        ambiguousHash = ownHash;
    }

    /** Treats a peer as silent, unless it has responded. */
    synchronized void skip(long id) {
        if (others.containsKey(id)) {
            replies.putIfAbsent(id, HashReply.SILENT);
        }
    }

    /**
     * Returns how long a peer without a final response has lacked entries of this member and stored none. The time
     * starts at the first call, so callers poll.
     */
    synchronized long stalledNanos(long id, ConsensusStatus status, long now) {
        long match = status.matchIndex().getOrDefault(id, reportedIndex(id, status.lastIndex()));
        Progress last = progress.get(id);
        if (last == null || last.matchIndex() != match || match >= status.lastIndex() || replies.containsKey(id)) {
            progress.put(id, new Progress(match, now));
            return 0;
        }
        return now - last.sinceNanos();
    }

    /** Replaces the match index, which an engine on a shared log does not know. Earlier releases report no index. */
    private long reportedIndex(long id, long ownIndex) {
        Integer bits = appliedBits.get(id);
        if (bits == null) {
            return 0;
        }
        int lead = bits - (int) ownIndex;
        return bits == 0 ? Long.MAX_VALUE : ownIndex + lead;
    }

    /** Makes the next query include the silent peers, which may have started meanwhile. */
    synchronized void retrySilent() {
        replies.values().removeIf(reply -> reply.state() == State.SILENT);
    }

    /** Returns true if the latest requests to a peer have all failed. */
    synchronized boolean isUnreachable(long id) {
        return failures.getOrDefault(id, 0) >= MAX_FAILURES
                && replies.getOrDefault(id, HashReply.SILENT).state() == State.SILENT;
    }

    /** Returns true if every peer has a final response. */
    synchronized boolean isOver() {
        return replies.size() == others.size();
    }

    /** Returns true if the members that have yet to respond cannot change which hash a majority of the voters has. */
    synchronized boolean isDecided(long ownId, int ownHash, Set<Long> voters) {
        return HashVerdict.outvoted(hashes(ownId, ownHash), voters) != null
                || voters.stream().allMatch(id -> !others.containsKey(id) || replies.containsKey(id));
    }

    /** Returns true if a peer has no hash, although it responds. */
    private boolean missedRunningMember() {
        return !isOver()
                || replies().values().stream()
                        .anyMatch(reply -> reply.state() == State.GONE || reply.state() == State.FROM_ETCD);
    }

    /** Returns the IDs of the peers. */
    Set<Long> members() {
        return others.keySet();
    }

    /** Returns the URLs of a peer, or an empty list for this member. */
    List<URI> urls(long member) {
        return others.getOrDefault(member, List.of());
    }

    /** Returns the final responses received so far. An etcd member's hash is {@code KNOWN} if it counts. */
    synchronized Map<Long, HashReply> replies() {
        Map<Long, HashReply> judged = new HashMap<>(replies);
        judged.replaceAll((_, reply) -> reply.state() == State.FROM_ETCD && counts(reply.hash())
                ? new HashReply(State.KNOWN, reply.hash())
                : reply);
        return judged;
    }

    private boolean counts(int etcdHash) {
        return ambiguousHash == null
                || ambiguousHash == etcdHash
                || replies.containsValue(new HashReply(State.KNOWN, etcdHash));
    }

    /** Returns the result so far, given this member's own hash. */
    synchronized Findings findings(long ownId, int ownHash, Set<Long> voters) {
        return new Findings(
                ownId, point.isScan(), hashes(ownId, ownHash), others.size() + 1, voters, missedRunningMember());
    }

    /** Returns the known hashes by member ID, including this member's own. */
    synchronized Map<Long, Integer> hashes(long ownId, int ownHash) {
        Map<Long, Integer> hashes = new HashMap<>();
        hashes.put(ownId, ownHash);
        replies().forEach((id, reply) -> {
            if (reply.state() == State.KNOWN) {
                hashes.put(id, reply.hash());
            }
        });
        return hashes;
    }
}
