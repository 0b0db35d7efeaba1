package dev.quoin.ctl.command.diagnose;

import dev.quoin.protocol.cost.CostRow;
import java.util.Set;

/** The kinds of load by which one client can stand out. */
enum Load {
    LISTS("list-flood", 2000),
    WRITES("write-flood", 30),
    GROWTH("growing-prefix", 30_000),
    DELETION("mass-deletion", 50),
    WATCHES("many-watches", 200),
    LEASES("many-leases", 200),
    CALLS("call-flood", 200),
    LOGINS("login-flood", 5),
    ERRORS("failing-calls", 20),
    EVENTS("watch-traffic", 5_000_000);

    /** A call that touches this many keys on average is a list or a deletion of a range. */
    static final int MANY_KEYS = 10;

    private static final int LARGE_RESPONSE_BYTES = 64 << 10;
    /** The response bytes that cost about as much as one examined key. */
    private static final double BYTES_PER_KEY = 1000;

    private static final Set<String> READ_METHODS = Set.of("Range", "RangeStream", "Txn");
    private static final Set<String> WRITE_METHODS = Set.of("Put", "DeleteRange", "LeaseRevoke", "Compact");
    private static final String LOGIN = "Authenticate";

    final String kind;
    /** The {@link #amount} below which no client is reported: per second for a rate, and otherwise per minute. */
    final double floor;

    Load(String kind, double floor) {
        this.kind = kind;
        this.floor = floor;
    }

    boolean isGauge() {
        return this == WATCHES || this == LEASES;
    }

    boolean isRate() {
        return !isGauge() && this != DELETION;
    }

    /** Returns a row's contribution to this load. */
    double amount(CostRow row) {
        double served = (double) Math.max(0, row.getCalls() - row.getErrors());
        return switch (this) {
            case LISTS -> isList(row) ? row.getExaminedKeys() + row.getResponseBytes() / BYTES_PER_KEY : 0;
            case WRITES -> isWrite(row) ? served : 0;
            case GROWTH -> (double) row.getWrittenBytes();
            case DELETION -> (double) row.getDeletedKeys();
            case WATCHES -> (double) row.getWatches();
            case LEASES -> (double) row.getLeases();
            case CALLS -> isList(row) || isWrite(row) || row.getMethod().equals(LOGIN) ? 0 : served;
            case LOGINS -> row.getMethod().equals(LOGIN) ? (double) row.getCalls() : 0;
            case ERRORS -> (double) row.getErrors();
            case EVENTS -> row.getMethod().equals("Watch") ? (double) row.getResponseBytes() : 0;
        };
    }

    private static boolean isList(CostRow row) {
        long calls = Math.max(1, row.getCalls());
        return READ_METHODS.contains(row.getMethod())
                && (row.getExaminedKeys() >= MANY_KEYS * calls
                        || row.getResponseBytes() >= LARGE_RESPONSE_BYTES * calls);
    }

    private static boolean isWrite(CostRow row) {
        return WRITE_METHODS.contains(row.getMethod()) || row.getWrittenBytes() > 0 || row.getDeletedKeys() > 0;
    }

    /** Returns true for the calls that are fast on a healthy cluster. */
    static boolean isShortCall(CostRow row) {
        return row.getCalls() > 0 && (READ_METHODS.contains(row.getMethod()) || isWrite(row)) && !isList(row);
    }
}
