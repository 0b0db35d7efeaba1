package dev.quoin.tests.torture.traffic;

import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.tests.harness.history.KeySpan;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Starts client sessions at random times. A session starts even if earlier ones are stuck, so a paused or isolated
 * member keeps getting new requests. Such requests are the ones that expose stale reads.
 */
public final class Traffic implements AutoCloseable {
    private static final int MAX_SESSIONS_PER_WORKLOAD = 1000;

    private final Cluster cluster;
    private final Journal journal;
    private final Judge judge;
    private final Users users;
    /** The sequential workloads that have not finished their first session. */
    private final AtomicInteger unfinished = new AtomicInteger();

    private Observer observer;
    private CompletableFuture<Void> observing;
    private volatile ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();

    /** Starts to observe a cluster that has no keys yet. */
    public Traffic(Cluster cluster, Journal journal) {
        this.cluster = cluster;
        this.journal = journal;
        // A former etcd leader answers lease requests from its own state, also those that Quoin members forward.
        this.judge = new Judge(journal, violation -> {
            if (cluster.machines().stream().anyMatch(Member::isEtcd)) {
                journal.count("lease promises broken in a mixed cluster", 1);
            } else {
                journal.found(violation);
            }
        });
        this.users = new Users(cluster, journal);
        this.observer = new Observer(cluster, judge, journal);
        this.observing = journal.fork("observer", observer);
    }

    /** Keeps all revisions for {@link #keysAt}. Must precede the first write. Memory then grows with every write. */
    public void retainHistory() {
        var _ = judge.pin();
    }

    /** Returns the revision of the reference store. */
    public long revision() {
        return judge.observed();
    }

    /** Returns all keys of the reference store at a revision that it has reached, in key order. */
    public List<KeyValue> keysAt(long revision) {
        return judge.ask(checkers -> checkers.ledger().store().range(new KeySpan("\0", "\0"), revision));
    }

    /** Freezes the reference store. Must precede the start of members with another history, which would corrupt it. */
    public void stopObserving() {
        observer.stop();
        observing.join();
    }

    /**
     * Observes a cluster that was restored from a snapshot of the frozen reference store.
     *
     * @param revision the revision of the restored members
     */
    public void continueAfterRestore(long revision) {
        journal.require(
                revision >= revision(), () -> "a snapshot of revision " + revision() + " was restored at " + revision);
        if (revision > revision()) {
            judge.bumpRevision(revision);
        }
        users.forgetTokens();
        observer = new Observer(cluster, judge, journal);
        observing = journal.fork("observer", observer);
    }

    /** Returns the checks of availability and convergence. They work after {@link #close} too. */
    public Health health(Duration bound) {
        return new Health(cluster, judge, users, journal, bound);
    }

    /** Returns the step that deletes all keys. It may run only between {@link #close} and {@link #start}. */
    public EmptyStore emptyStore(Health health, SplittableRandom seed) {
        return new EmptyStore(cluster, judge, health, journal, seed);
    }

    /** Starts the given workloads. It may be called again after {@link #close}. */
    public void start(Set<Workload> workloads, Workload.Sizes sizes, SplittableRandom seed) {
        if (clients.isShutdown()) {
            clients = Executors.newVirtualThreadPerTaskExecutor();
            unfinished.set(0);
        }
        for (Workload workload : workloads) {
            SplittableRandom random = seed.split();
            Runnable schedule = switch (workload) {
                case KEYS -> () -> concurrently(sizes.rate() * 0.6, Keys::access, random);
                case TRANSACTIONS -> () -> concurrently(sizes.rate() * 0.12, Keys::compareAndSwap, random);
                case LEASES -> () -> concurrently(sizes.rate() * 0.02, Lease::use, random);
                case LOCKS -> () -> concurrently(Math.min(2, sizes.rate() * 0.02), Locks::use, random);
                case COMPARISONS -> () -> concurrently(sizes.rate() * 0.03, Keys::compare, random);
                case ELECTIONS -> () -> concurrently(Math.min(2, sizes.rate() * 0.02), Elections::use, random);
                case USERS -> () -> concurrently(Math.min(1, sizes.rate() * 0.02), users::use, random);
                case WATCHES -> () -> concurrently(Math.min(2, sizes.rate() * 0.005), Watches::run, random);
                case COMPACTIONS -> () -> repeatedly(10, Compactions::run, random);
                case LEASE_LISTS -> () -> repeatedly(90, session -> LeaseLists.run(session, sizes.leases()), random);
                case LARGE -> () -> repeatedly(60, new LargeRequests(sizes.largeMegabytes())::run, random);
            };
            clients.execute(() -> journal.guard(schedule));
        }
    }

    /** Returns true if no workload is in its first session. A shorter run could pass without a large request. */
    public boolean hasRunEveryWorkload() {
        return unfinished.get() == 0;
    }

    /** Interrupts all sessions and waits for them to end. */
    @Override
    public void close() {
        clients.shutdownNow();
        clients.close();
    }

    private void concurrently(double perSecond, Consumer<Session> client, SplittableRandom random) {
        Semaphore slots = new Semaphore(MAX_SESSIONS_PER_WORKLOAD);
        while (true) {
            journal.sleep(Duration.ofNanos((long) (random.nextExponential() / perSecond * 1e9)));
            SplittableRandom own = random.split();
            if (!judge.isOverloaded() && slots.tryAcquire()) {
                try {
                    clients.execute(() -> {
                        journal.guard(() -> run(client, own));
                        slots.release();
                    });
                } catch (RejectedExecutionException e) {
                    return;
                }
            }
        }
    }

    /** Runs one session at a time, the first one immediately. */
    private void repeatedly(int meanPauseSeconds, Consumer<Session> client, SplittableRandom random) {
        unfinished.incrementAndGet();
        run(client, random.split());
        unfinished.decrementAndGet();
        while (true) {
            journal.sleep(Duration.ofMillis(random.nextLong(500, 1500) * meanPauseSeconds));
            run(client, random.split());
        }
    }

    private void run(Consumer<Session> client, RandomGenerator random) {
        try (Session session = new Session(judge, journal, random, () -> anyMachine(random))) {
            client.accept(session);
        } catch (CallFailed e) {
            // Faults make calls fail. The error itself has been checked.
        }
    }

    /** Chooses among the running processes, including those that are joining or were removed. */
    private Member anyMachine(RandomGenerator random) {
        List<Member> running = cluster.machines().stream()
                .filter(machine -> machine.visibleProcess().isPresent())
                .toList();
        return running.isEmpty() ? cluster.members().getFirst() : running.get(random.nextInt(running.size()));
    }
}
