package dev.quoin.core.kv;

import java.util.concurrent.atomic.LongAdder;

/** Counts the key operations on this member. Thread-safe. */
public final class KvCounts {
    /** Range requests, including those in transactions. */
    public final LongAdder ranges = new LongAdder();
    /** Puts, including those in transactions. */
    public final LongAdder puts = new LongAdder();
    /** The size of the keys and values that were put. */
    public final LongAdder putBytes = new LongAdder();
    /** Range deletions, including those in transactions. */
    public final LongAdder deletions = new LongAdder();
    /** Transactions that were applied. */
    public final LongAdder txns = new LongAdder();
}
