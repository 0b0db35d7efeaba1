package dev.quoin.core.quota;

/**
 * The most that a request can add under one prefix.
 *
 * @param bytes the size of the new versions
 * @param keys the number of new keys; counted only if the prefix has a limit for keys
 * @param netKeys the number of new keys minus the deleted keys, in a branch that creates keys
 * @param puts the number of puts
 * @param isDeletion whether the request is a {@link KubernetesDeletion}
 */
record Demand(long bytes, long keys, long netKeys, long puts, boolean isDeletion) {
    /** Returns the demand of two operations that both run. Deletions must be subtracted afterwards. */
    Demand plus(Demand other) {
        return new Demand(bytes + other.bytes, keys + other.keys, keys + other.keys, puts + other.puts, false);
    }

    /** Returns the demand of two branches, of which only one runs. */
    Demand max(Demand other) {
        long net = keys == 0 ? other.netKeys : other.keys == 0 ? netKeys : Math.max(netKeys, other.netKeys);
        return new Demand(
                Math.max(bytes, other.bytes), Math.max(keys, other.keys), net, Math.max(puts, other.puts), false);
    }

    Demand withDeletedKeys(long deleted) {
        return new Demand(bytes, keys, keys - deleted, puts, isDeletion);
    }

    Demand asDeletion() {
        return new Demand(bytes, keys, netKeys, puts, true);
    }
}
