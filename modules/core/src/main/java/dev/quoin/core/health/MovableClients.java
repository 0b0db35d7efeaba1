package dev.quoin.core.health;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.core.caller.Hosts;
import dev.quoin.core.health.CallTable.Stage;
import dev.quoin.core.health.Condition.Cause;
import dev.quoin.protocol.rpc.RangeRequest;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds the leader's mark on this member, and finds the clients that have another member. A referral would only delay
 * the others, so it needs evidence: the client's host is connected to the leader. A host may still run a client that
 * knows only this member. If a referred call returns, its host therefore stays until the mark ends. Thread-safe.
 */
public final class MovableClients {
    /** The leader renews a mark every second. */
    private static final long MARK_NANOS = 10_000_000_000L;

    /** A referred call needs time to return, which takes a pause of 0.8 s and a handshake with a slow process. */
    private static final long MIN_TIMEOUT_NANOS = 3_000_000_000L;

    /** A call that returns has used up more of its timeout than this. An equal new call has a full timeout. */
    private static final long RETURN_NANOS = 400_000_000L;

    /** A referred call returns within the Go client's timeout for connecting. A later equal call is a new one. */
    private static final long REFERRAL_NANOS = 20_000_000_000L;

    /** The read of {@code etcdctl endpoint health}, whose client knows only the member that it checks. */
    private static final ByteBuffer HEALTH_READ = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("health"))
            .build()
            .toByteString()
            .asReadOnlyByteBuffer();

    private static final int MAX_REFERRALS = 4096;
    private static final long NO_TIMEOUT = Long.MAX_VALUE;

    private final Clock clock;

    @GuardedBy("this")
    private @Nullable Mark mark;

    private record Attempt(String host, int fingerprint) {}

    private record Referral(String address, long timeoutNanos, long at) {}

    private static final class Mark {
        final long term;
        final Set<String> staying = new HashSet<>();
        final SequencedMap<Attempt, Referral> referrals = new LinkedHashMap<>();
        Set<String> leaderHosts = Set.of();
        long renewedAt;
        boolean hasMovedStreams;

        Mark(long term) {
            this.term = term;
        }

        boolean mayMove(String host) {
            return leaderHosts.contains(host) && !staying.contains(host);
        }
    }

    MovableClients(Clock clock) {
        this.clock = clock;
    }

    /** Sets or renews the mark, and returns true if it is new. */
    synchronized boolean renewMark(long term, Collection<String> leaderHosts) {
        Mark old = isMarked(term) ? mark : null;
        Mark current = old == null ? new Mark(term) : old;
        current.renewedAt = clock.nanoTime();
        // The leader names its hosts as in an address, which has brackets around IPv6.
        current.leaderHosts =
                leaderHosts.stream().map(host -> Hosts.of(host + ":0")).collect(Collectors.toSet());
        mark = current;
        return old == null;
    }

    /** Removes the mark, if there is one. */
    public synchronized void endMark() {
        mark = null;
    }

    /** Returns true if the leader of this term has renewed a mark recently. */
    synchronized boolean isMarked(long term) {
        if (mark != null && (mark.term != term || clock.nanoTime() - mark.renewedAt > MARK_NANOS)) {
            mark = null;
        }
        return mark != null;
    }

    /**
     * Decides what a new call gets, and remembers a referral that is due to the mark.
     *
     * @param request the message of a unary call, or null for a stream
     */
    public Action decide(
            Condition condition, CallType type, ClientType client, Call call, @Nullable ByteBuffer request) {
        Action staying = CallTable.decide(condition, Stage.NEW, type, client);
        if (!condition.has(Cause.SLOW) || HEALTH_READ.equals(request)) {
            return staying;
        }
        Action moving = CallTable.decide(condition, Stage.NEW, type, client.withOtherMember());
        long deadline = call.deadlineNanos();
        long timeout = deadline == Long.MAX_VALUE ? NO_TIMEOUT : deadline - clock.nanoTime();
        return moving != staying && tryMove(call.remoteAddress(), Objects.hash(call.method(), request), timeout)
                ? moving
                : staying;
    }

    /** Returns true if a call may be referred, and then remembers it. */
    synchronized boolean tryMove(String address, int fingerprint, long timeoutNanos) {
        Attempt attempt = new Attempt(Hosts.of(address), fingerprint);
        if (mark == null || !mark.mayMove(attempt.host)) {
            return false;
        }
        long now = clock.nanoTime();
        Referral last = mark.referrals.get(attempt);
        Referral earlier = last != null && now - last.at <= REFERRAL_NANOS ? last : null;
        if (earlier != null && earlier.address.equals(address)) {
            // The transport could not drain the connection, or the client has sent equal calls at once.
            return false;
        }
        if (earlier != null && hasReturned(earlier, timeoutNanos)) {
            mark.staying.add(attempt.host);
            return false;
        }
        if (timeoutNanos < MIN_TIMEOUT_NANOS) {
            return false;
        }
        mark.referrals.putLast(attempt, new Referral(address, timeoutNanos, now));
        if (mark.referrals.size() > MAX_REFERRALS) {
            mark.referrals.pollFirstEntry();
        }
        return true;
    }

    /** Without a timeout, an equal call cannot be told from the referred one. */
    private static boolean hasReturned(Referral earlier, long timeoutNanos) {
        return earlier.timeoutNanos == NO_TIMEOUT
                ? timeoutNanos == NO_TIMEOUT
                : timeoutNanos < earlier.timeoutNanos - RETURN_NANOS;
    }

    /**
     * Returns true if the open streams should move now. That is due only once for each mark, because a stream that
     * returns cannot be told from a new one, and each round costs its client a reconnection.
     */
    public synchronized boolean beginRound() {
        if (mark == null || mark.hasMovedStreams) {
            return false;
        }
        mark.hasMovedStreams = true;
        return true;
    }

    /** Returns true if the client of an open stream is taken to have another member. */
    public synchronized boolean hasOtherMember(Call call) {
        return mark != null && mark.mayMove(Hosts.of(call.remoteAddress()));
    }
}
