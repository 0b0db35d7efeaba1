package dev.quoin.embedded.fault;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The members that one member is partitioned from. This class is thread-safe. */
final class Cuts {
    private final Set<Long> members = ConcurrentHashMap.newKeySet();
    private volatile boolean all;

    void cut(long member) {
        members.add(member);
    }

    void cutAll() {
        all = true;
    }

    void heal() {
        all = false;
        members.clear();
    }

    boolean fromAll() {
        return all;
    }

    boolean from(long member) {
        return all || members.contains(member);
    }
}
