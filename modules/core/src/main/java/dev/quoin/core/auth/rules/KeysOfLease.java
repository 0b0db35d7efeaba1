package dev.quoin.core.auth.rules;

import java.util.function.Consumer;

/** Looks up the keys attached to a lease. */
@FunctionalInterface
public interface KeysOfLease {
    /** Visits the keys attached to a lease. Does nothing if the lease does not exist. */
    void forEach(long lease, Consumer<byte[]> visitor);
}
