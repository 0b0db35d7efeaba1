package dev.quoin.testkit.cluster;

import dev.quoin.testkit.host.Simulation;

/**
 * The kind of a run. Some bugs need several rare events in a row, which random faults alone would seldom produce. The
 * last digit of the seed selects the scenario. All scenarios run all checks.
 */
public enum Scenario {
    /** Last digits 0 to 2: a random selection of all faults. */
    MIXED,
    /** Last digit 3: requests change many keys, some with large values, and members crash often. */
    LARGE_REQUESTS,
    /** Last digit 4: one member fails permanently, and the others must keep serving. */
    FAULTY_MEMBER,
    /** Last digit 5: all links become slow and stay slow, and every voter must keep serving requests. */
    SLOW_LINKS,
    /**
     * Last digit 6: clients renew checkpointed leases while leadership moves to members whose store lags behind the
     * log.
     */
    LONG_LEASES,
    /**
     * Last digit 7: snapshots arrive while a lagging apply thread still has earlier entries to apply, and the
     * membership changes often.
     */
    OVERTAKING_SNAPSHOTS,
    /** Last digit 8: a member is asked to lead before it has installed a snapshot. */
    INSTALLING_LEADER,
    /** Last digit 9: a cluster starts with one voter and changes its members often, while apply threads lag. */
    SOLE_VOTER;

    /** Returns the scenario that a seed runs. */
    public static Scenario of(long seed) {
        return switch (Math.floorMod(seed, 10)) {
            case 3 -> LARGE_REQUESTS;
            case 4 -> FAULTY_MEMBER;
            case 5 -> SLOW_LINKS;
            case 6 -> LONG_LEASES;
            case 7 -> OVERTAKING_SNAPSHOTS;
            case 8 -> INSTALLING_LEADER;
            case 9 -> SOLE_VOTER;
            default -> MIXED;
        };
    }

    /**
     * Returns true if, for this seed, members initially write incoming snapshots to files, as earlier releases did.
     * This holds for 25% of the seeds of each scenario. With the other seeds, members stage snapshots from the start.
     */
    public static boolean startsWithSnapshotFiles(long seed) {
        return new Simulation(seed).random("snapshot files").nextInt(4) == 0;
    }

    /** Returns true if the scenario's own checks need the founders to remain the only members, and to accept writes. */
    boolean hasFixedMembers() {
        return this == FAULTY_MEMBER || this == SLOW_LINKS || this == LONG_LEASES;
    }

    /** Returns the factor by which members must raise their heartbeat interval and their timeouts. */
    public int timeoutFactor() {
        return this == SLOW_LINKS ? 10 : 1;
    }
}
