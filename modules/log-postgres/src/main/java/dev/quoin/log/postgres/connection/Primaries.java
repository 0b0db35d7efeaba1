package dev.quoin.log.postgres.connection;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Finds the current primary for all links of a log. Thread-safe.
 *
 * <p>All links use the same server and timeline. Otherwise a member could read from a former primary while it appends
 * to the new one. It is the latest timeline whose primary was seen with its synchronous standbys, so a standby that was
 * promoted by mistake does not displace a working primary. Until there is such a timeline, it is the latest one. Two
 * servers on that timeline that can both commit are an error.
 *
 * <p>All hosts are tried concurrently, so a host that drops packets does not delay the others. While appends make no
 * progress, the hosts are polled for a promotion, so links leave a silent primary before their timeout.
 *
 * <p>If one copy is enough, every primary can commit, and nothing shows which one the other members use. There are then
 * no polls, a later timeline is accepted only after all other hosts have failed, and two primaries are an error.
 */
public final class Primaries implements AutoCloseable {
    /** The time for which appends must be stuck before the hosts are polled, and the interval of those polls. */
    private static final long POLL_NANOS = Duration.ofMillis(500).toNanos();

    /** How long a search that has found a primary waits for other hosts, which may have a later timeline. */
    private static final long GRACE_NANOS = Duration.ofMillis(100).toNanos();

    private static final long TICK_NANOS = Duration.ofMillis(50).toNanos();

    private final Database database;
    private final List<String> hosts;
    private final boolean oneCopy;

    /** The timeline to use for each system. */
    private final Map<Long, Choice> chosen = new ConcurrentHashMap<>();

    private final Set<Session> inUse = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean waiting = new AtomicBoolean();
    private final AtomicLong appends = new AtomicLong();
    private volatile boolean closed;
    private volatile String lastHost = "";

    /** The index of the host to choose if the timelines do not decide between several primaries. */
    private volatile int preferred;

    private record Choice(boolean canCommit, long number) {
        Choice better(Choice other) {
            if (canCommit != other.canCommit) {
                return canCommit ? this : other;
            }
            return number >= other.number ? this : other;
        }
    }

    /**
     * Creates the search for the hosts in a database's URL.
     *
     * @param oneCopy whether the operator accepts a database without synchronous standbys
     */
    public Primaries(Database database, boolean oneCopy) {
        this.database = database;
        this.oneCopy = oneCopy;
        this.hosts = database.url().hosts().stream().distinct().toList();
    }

    /** Starts to poll for promotions whenever appends are stuck. The polls use the given application name. */
    public void watch(String client) {
        if (hosts.size() > 1 && !oneCopy) {
            hosts.forEach(host -> Thread.ofVirtual().name("log-watch").start(() -> watchHost(host, client)));
        }
    }

    /** Records that an append is waiting. A failed append counts as waiting until another one succeeds. */
    public void appendWaits() {
        waiting.set(true);
    }

    /** Records that an append is durable. */
    public void appendSucceeded() {
        appends.incrementAndGet();
        waiting.set(false);
    }

    private void watchHost(String host, String client) {
        while (!closed) {
            long before = appends.get();
            boolean waited = waiting.get();
            LockSupport.parkNanos(POLL_NANOS);
            if (waited && appends.get() == before && !closed) {
                try {
                    poll(host, client, before);
                } catch (SQLException e) {
                    // The host is down or a standby.
                }
            }
        }
    }

    /** Stays connected to a promoted host while appends are stuck, to notice at once when its standbys arrive. */
    private void poll(String host, String client, long appendsBefore) throws SQLException {
        Session session = open(host, client);
        try (var _ = session.connection()) {
            while (compareWithChosen(session) > 0 && appends.get() == appendsBefore && !closed) {
                LockSupport.parkNanos(TICK_NANOS);
                consider(session, Standbys.areConnected(session.connection()));
            }
        }
    }

    /** Connects to the current primary. The caller must {@link #release} the session. */
    Session connect(String client) throws SQLException {
        Map<String, CompletableFuture<Session>> attempts = new LinkedHashMap<>();
        try {
            Session session = search(attempts, client);
            attempts.remove(session.host());
            preferred = hosts.indexOf(session.host());
            lastHost = session.host();
            inUse.add(session);
            inUse.stream().filter(other -> other.server() != session.server()).forEach(this::release);
            // This also aborts the session if a concurrent connection has chosen another timeline.
            consider(session, oneCopy);
            return session;
        } finally {
            attempts.values().forEach(attempt -> attempt.thenAccept(Session::abort));
        }
    }

    void preferOthers(String host) {
        preferred = hosts.indexOf(host) + 1;
    }

    void release(Session session) {
        inUse.remove(session);
        session.abort();
    }

    /** Returns the primary, or fails once every host has failed. Retries failed hosts while another is silent. */
    private Session search(Map<String, CompletableFuture<Session>> attempts, String client) throws SQLException {
        // A process that has seen no timeline cannot recognize a former primary, so it waits for all hosts,
        // unless the primary has its synchronous standbys.
        Map<Long, Choice> known = Map.copyOf(chosen);
        boolean knowsTimeline = !known.isEmpty();
        Map<String, SQLException> failures = new TreeMap<>();
        Semaphore finished = new Semaphore(0);
        hosts.forEach(host -> attempts.put(host, attempt(host, client, finished)));
        long begun = System.nanoTime();
        while (!closed) {
            await(finished);
            boolean complete = attempts.values().stream().allMatch(CompletableFuture::isDone);
            Session found = collect(attempts, failures);
            long elapsed = System.nanoTime() - begun;
            if (found != null) {
                boolean trusted = oneCopy ? found.host().equals(lastHost) : knowsTimeline || chosenCanCommit(found);
                if (complete || (trusted && compareWithChosen(found) == 0 && elapsed > GRACE_NANOS)) {
                    return solePrimary(found, attempts);
                }
            } else if (failures.size() == hosts.size()) {
                throw SqlStates.combine(failures);
            } else if (elapsed > POLL_NANOS || !known.equals(chosen)) {
                known = Map.copyOf(chosen);
                hosts.forEach(host -> attempts.computeIfAbsent(host, failed -> attempt(failed, client, finished)));
                begun = System.nanoTime();
            }
        }
        throw new SQLException("the link is closed");
    }

    private boolean chosenCanCommit(Session session) {
        Choice choice = chosen.get(session.timeline().system());
        return !oneCopy && choice != null && choice.canCommit();
    }

    /** Returns the only primary that can commit, or {@code found} if none can. Fails if there are two. */
    private Session solePrimary(Session found, Map<String, CompletableFuture<Session>> attempts) throws SQLException {
        Session sole = found;
        for (CompletableFuture<Session> attempt : attempts.values()) {
            if (attempt.state() != Future.State.SUCCESS) {
                continue;
            }
            Session other = attempt.join();
            if (other.server() != sole.server() && other.canCommit() && compareWithChosen(other) >= 0) {
                if (sole.canCommit()) {
                    String both = sole.host() + " and " + other.host();
                    throw SqlStates.unavailable(both + " are both primaries: stop the one that the members do not use");
                }
                sole = other;
            }
        }
        return sole;
    }

    /** Moves the failed attempts to {@code failures}, and returns the first usable session, if there is one. */
    private @Nullable Session collect(
            Map<String, CompletableFuture<Session>> attempts, Map<String, SQLException> failures) {
        List<String> order = new ArrayList<>(hosts);
        Collections.rotate(order, -preferred);
        for (String host : order) {
            CompletableFuture<Session> attempt = attempts.get(host);
            if (attempt == null || !attempt.isDone()) {
                continue;
            }
            if (attempt.isCompletedExceptionally()) {
                Throwable cause = attempt.exceptionNow();
                failures.put(host, cause instanceof SQLException failure ? failure : new SQLException(cause));
            } else if (compareWithChosen(attempt.join()) < 0) {
                attempt.join().abort();
                failures.put(host, SqlStates.unavailable("the server is a former primary, with an earlier timeline"));
            } else if (!oneCopy && compareWithChosen(attempt.join()) > 0) {
                attempt.join().abort();
                failures.put(host, SqlStates.unavailable("the server was promoted, but lacks synchronous standbys"));
            } else {
                return attempt.join();
            }
            attempts.remove(host);
        }
        return null;
    }

    private CompletableFuture<Session> attempt(String host, String client, Semaphore finished) {
        CompletableFuture<Session> result = new CompletableFuture<>();
        Thread.ofVirtual().name("log-connect").start(() -> {
            try {
                result.complete(open(host, client));
            } catch (SQLException | RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
            finished.release();
        });
        return result;
    }

    private static void await(Semaphore finished) throws SQLException {
        try {
            var _ = finished.tryAcquire(TICK_NANOS, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while connecting", e);
        }
    }

    private Session open(String host, String client) throws SQLException {
        Session session = Session.open(database, host, client, oneCopy);
        if (!oneCopy) {
            consider(session, session.canCommit());
        }
        return session;
    }

    /** Chooses the session's timeline if it is the best so far, and aborts the sessions on all but the chosen one. */
    private void consider(Session candidate, boolean canCommit) {
        Timeline timeline = candidate.timeline();
        chosen.merge(timeline.system(), new Choice(canCommit, timeline.number()), Choice::better);
        for (Session session : List.copyOf(inUse)) {
            if (compareWithChosen(session) != 0 && inUse.remove(session)) {
                session.abort();
            }
        }
    }

    /** Returns a negative number for an earlier timeline than the chosen one, and a positive number for a later one. */
    private int compareWithChosen(Session session) {
        Choice choice = chosen.get(session.timeline().system());
        return choice == null ? 0 : Long.compare(session.timeline().number(), choice.number());
    }

    @Override
    public void close() {
        closed = true;
    }
}
