package dev.quoin.tests.torture.traffic;

import java.util.Locale;

/** The kinds of traffic. */
public enum Workload {
    KEYS,
    TRANSACTIONS,
    LEASES,
    LEASE_LISTS,
    WATCHES,
    LOCKS,
    COMPACTIONS,
    LARGE,
    COMPARISONS,
    ELECTIONS,
    USERS;

    /**
     * The amount of traffic.
     *
     * @param rate the approximate number of small requests per second
     * @param largeMegabytes the amount of data that one large request removes
     * @param leases the number of leases in a lease list
     */
    public record Sizes(int rate, int largeMegabytes, int leases) {}

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
