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
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Finds the current primary for all links of a log. Thread-safe.
 *
 * <p>After any connection has seen a timeline, no link stays on or returns to an earlier one. Otherwise a member could
 * read from a former primary while it appends to the new one.
 *
 * <p>All hosts are tried concurrently, so a host that drops packets does not delay the others. While appends make no
 * progress, the hosts are polled for a promotion, so links leave a silent primary before their timeout.
 */
public final class Primaries implements AutoCloseable {
    /** The time for which appends must be stuck before the hosts are polled, and the interval of those polls. */
    private static final long POLL_NANOS = Duration.ofMillis(500).toNanos();

    /** How long a search that has found a primary waits for other hosts, which may have a later timeline. */
    private static final long GRACE_NANOS = Duration.ofMillis(100).toNanos();

    private static final long TICK_NANOS = Duration.ofMillis(50).toNanos();

    private final Database database;
    private final List<String> hosts;

    /** The latest timeline number of each system. */
    private final Map<Long, Long> latest = new ConcurrentHashMap<>();

    private final Set<Session> inUse = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean waiting = new AtomicBoolean();
    private final AtomicLong appends = new AtomicLong();
    private volatile boolean closed;

    /** The index of the host to choose if the timelines do not decide between several primaries. */
    private volatile int preferred;

    /** Creates the search for the hosts in a database's URL. */
    public Primaries(Database database) {
        this.database = database;
        this.hosts = database.url().hosts().stream().distinct().toList();
    }

    /** Starts to poll for promotions whenever appends are stuck. The polls use the given application name. */
    public void watch(String client) {
        if (hosts.size() > 1) {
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
                    open(host, client).connection().close();
                } catch (SQLException e) {
                    // The host is down or a standby.
                }
            }
        }
    }

    /** Connects to the primary with the latest timeline. The caller must {@link #release} the session. */
    Session connect(String client) throws SQLException {
        Map<String, CompletableFuture<Session>> attempts = new LinkedHashMap<>();
        try {
            Session session = search(attempts, client);
            attempts.remove(session.host());
            preferred = hosts.indexOf(session.host());
            inUse.add(session);
            // A concurrent connection to a later timeline may have missed this session.
            abortSuperseded();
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
        // A process that has seen no timeline cannot recognize a former primary, so it waits for all hosts.
        boolean knowsTimeline = !latest.isEmpty();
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
                if (complete || (knowsTimeline && elapsed > GRACE_NANOS)) {
                    return found;
                }
            } else if (failures.size() == hosts.size()) {
                throw SqlStates.combine(failures);
            } else if (elapsed > POLL_NANOS) {
                hosts.forEach(host -> attempts.computeIfAbsent(host, failed -> attempt(failed, client, finished)));
                begun = System.nanoTime();
            }
        }
        throw new SQLException("the link is closed");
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
            } else if (isSuperseded(attempt.join())) {
                attempt.join().abort();
                failures.put(host, SqlStates.unavailable("the server is a former primary, with an earlier timeline"));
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
        Session session = Session.open(database, host, client);
        latest.merge(session.timeline().system(), session.timeline().number(), Math::max);
        abortSuperseded();
        return session;
    }

    private void abortSuperseded() {
        for (Session session : List.copyOf(inUse)) {
            if (isSuperseded(session) && inUse.remove(session)) {
                session.abort();
            }
        }
    }

    private boolean isSuperseded(Session session) {
        Timeline timeline = session.timeline();
        return timeline.number() < latest.getOrDefault(timeline.system(), 0L);
    }

    @Override
    public void close() {
        closed = true;
    }
}
