package dev.quoin.core.quota;

/**
 * The most that a request can add under one prefix.
 *
 * @param bytes the size of the new versions
 * @param keys the number of new keys; counted only if the prefix has a limit for keys
 * @param puts the number of puts
 */
record Demand(long bytes, long keys, long puts) {
    /** Returns the demand of two operations that both run. */
    Demand plus(Demand other) {
        return new Demand(bytes + other.bytes, keys + other.keys, puts + other.puts);
    }

    /** Returns the demand of two branches, of which only one runs. */
    Demand max(Demand other) {
        return new Demand(Math.max(bytes, other.bytes), Math.max(keys, other.keys), Math.max(puts, other.puts));
    }
}
