package dev.quoin.core.cost;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the costs of the current minute. Thread-safe; never blocks for long. A buffer's lock may be held while this
 * object's lock is taken, but not the reverse.
 */
public final class CostTable {
    /** A power of two. Threads that are started together have consecutive IDs, and so get different buffers. */
    static final int BUFFERS = 16;

    private final boolean isEnabled;
    private final ExpenseBuffer[] buffers = new ExpenseBuffer[BUFFERS];
    private final LeaseOwners leases = new LeaseOwners();
    private final DeletionTable deletions = new DeletionTable();

    @GuardedBy("this")
    private final PrefixTotals prefixes;

    @GuardedBy("this")
    private GroupedCosts minute = new GroupedCosts();

    /** The totals of a key prefix since the member started. */
    public record PrefixTotal(long requests, long bytes) {}

    /**
     * Creates an empty table.
     *
     * @param isEnabled false if callers should add nothing
     * @param shownPrefixes the size of {@link #busiestPrefixes}
     */
    public CostTable(boolean isEnabled, int shownPrefixes) {
        this.isEnabled = isEnabled;
        this.prefixes = new PrefixTotals(shownPrefixes);
        for (int i = 0; i < buffers.length; i++) {
            buffers[i] = new ExpenseBuffer(this::merge);
        }
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    public void add(Expense expense) {
        buffers[(int) Thread.currentThread().threadId() & (BUFFERS - 1)].add(expense);
    }

    /** Records that the client of a call owns a new lease. */
    public void leaseGranted(long id, Expense grant) {
        leases.add(id, CostKey.of(grant.user(), grant.remoteAddress(), grant.methodName(), grant.key(), 0));
    }

    /** Returns the client to which this member has granted a lease, unless that is forgotten. */
    public Optional<CostKey> leaseOwner(long id) {
        return leases.owner(id);
    }

    DeletionTable deletions() {
        return deletions;
    }

    LeaseOwners leases() {
        return leases;
    }

    private synchronized void merge(CostKey key, Tally tally) {
        minute.add(key, tally);
        prefixes.add(key, tally);
    }

    private void drain() {
        List.of(buffers).forEach(ExpenseBuffer::drain);
    }

    /** Returns a copy of the current minute. */
    GroupedCosts current() {
        drain();
        synchronized (this) {
            return minute.copy();
        }
    }

    /** Returns the current minute, and begins the next. */
    GroupedCosts endMinute() {
        drain();
        GroupedCosts ended;
        synchronized (this) {
            ended = minute;
            minute = new GroupedCosts();
            prefixes.endMinute();
        }
        return ended.copy();
    }

    /** Returns the totals of the prefixes that are busiest now, by requests or by bytes. */
    public Map<String, PrefixTotal> busiestPrefixes() {
        drain();
        synchronized (this) {
            return prefixes.busiest();
        }
    }
}
