package dev.quoin.core.externalauth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.host.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the external users that a provider has accepted, by the digest of their token. A session ends at a fixed
 * wall-clock time, so neither its use nor a replay of the log extends it. If the memory limit is reached, the oldest
 * sessions are dropped, and their users are checked again. Thread-safe.
 */
public final class Sessions {
    /** Starts each token that is issued after an external login. */
    static final String TOKEN_PREFIX = "quoin-session-";

    private static final long MAX_BYTES = 4 << 20;
    private static final int SESSION_BYTES = 512;

    /** In a full table, a user with more sessions displaces their own, and so cannot log out other users. */
    private static final int FAIR_SESSIONS = 64;

    private static final int GROUP_BYTES = 56;

    private final Clock clock;
    private final Duration ttl;
    private final Map<String, Session> byDigest = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final SequencedSet<Session> byAge = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Map<String, SequencedSet<Session>> byUser = new HashMap<>();

    @GuardedBy("this")
    private long bytes;

    record Session(String digest, long endMillis, Identity user) {
        String encode() {
            return Texts.join(Stream.concat(
                    Stream.of(digest, Long.toString(endMillis), user.name()),
                    user.groups().stream().sorted()));
        }

        long heapBytes() {
            return SESSION_BYTES
                    + 2L * user.name().length()
                    + user.groups().stream()
                            .mapToLong(group -> GROUP_BYTES + 2L * group.length())
                            .sum();
        }
    }

    /** Creates an empty table. The sessions that this member creates last for {@code ttl}. */
    public Sessions(Clock clock, Duration ttl) {
        this.clock = clock;
        this.ttl = ttl;
    }

    /** Returns an empty table with the same lifetime, and a memory limit of its own. */
    Sessions newTable() {
        return new Sessions(clock, ttl);
    }

    Session create(String token, Identity user) {
        return new Session(Texts.digest(token), clock.wallMillis() + ttl.toMillis(), user);
    }

    /** Adds the session from a log entry. */
    public void apply(String encoded) {
        List<String> parts = Texts.split(encoded);
        Identity user = new Identity(parts.get(2), Identity.TOKEN, Set.copyOf(parts.subList(3, parts.size())));
        add(new Session(parts.get(0), Long.parseLong(parts.get(1)), user));
    }

    synchronized void add(Session session) {
        if (!byAge.add(session)) {
            return;
        }
        bytes += session.heapBytes();
        byDigest.put(session.digest, session);
        SequencedSet<Session> own = byUser.computeIfAbsent(session.user.name(), _ -> new LinkedHashSet<>());
        own.add(session);
        while (byAge.size() > 1 && !isLive(byAge.getFirst())) {
            remove(byAge.getFirst());
        }
        while (byAge.size() > 1 && bytes > MAX_BYTES) {
            remove((own.size() > FAIR_SESSIONS ? own : byAge).getFirst());
        }
    }

    @GuardedBy("this")
    private void remove(Session session) {
        byAge.remove(session);
        bytes -= session.heapBytes();
        byDigest.remove(session.digest, session);
        byUser.computeIfPresent(session.user.name(), (_, own) -> own.remove(session) && own.isEmpty() ? null : own);
    }

    /** Returns the live session for a token's digest, or null. */
    @Nullable
    Session find(String digest) {
        Session session = byDigest.get(digest);
        return session != null && isLive(session) ? session : null;
    }

    /** Returns the session's user, or the anonymous identity if it has ended and no later check has confirmed it. */
    Identity user(Session session) {
        Session latest = byDigest.getOrDefault(session.digest, session);
        return isLive(latest) && latest.user.equals(session.user) ? session.user : Identity.anonymous();
    }

    private boolean isLive(Session session) {
        return clock.wallMillis() < session.endMillis;
    }
}
