package dev.quoin.ctl.command.diagnose;

import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.error.EtcdError;
import java.util.Set;

/**
 * Estimates how much of a member's time the calls of a row have taken. The measured time alone cannot show that,
 * because the victims of a flood wait too. The weights only rank clients, so their order of magnitude suffices.
 */
final class Work {
    /** The share of one CPU from which a load can delay other clients. */
    static final double NOTABLE = 0.03;

    static final String LOGIN = "Authenticate";
    static final String COMPACT = "Compact";

    // In microseconds.
    private static final double CALL = 25;
    private static final double WRITE = 60;
    private static final double EXAMINED_KEY = 1;
    private static final double CHANGED_KEY = 10;
    private static final double RECEIVED_BYTE = 0.03;
    private static final double SENT_BYTE = 0.005;
    private static final double EVENT_BYTE = 0.02;
    private static final double PASSWORD_HASH = 60_000;
    private static final double COMPACTION = 20_000;

    /** The measured time of a large call counts up to this multiple of the estimate, for sorts and cold reads. */
    private static final double MAX_TIME_FACTOR = 4;

    private static final int SMALL_KEYS = 100;
    private static final int SMALL_BYTES = 32 << 10;
    private static final Set<String> KEY_METHODS =
            Set.of("Range", "RangeStream", "Txn", "Put", "DeleteRange", "LeaseGrant", "LeaseRevoke");

    // The methods that count against the rates of a client limit. A transaction can be of either kind.
    private static final Set<String> READ_METHODS = Set.of(
            "Range",
            "RangeStream",
            "Txn",
            "Watch",
            "LeaseTimeToLive",
            "LeaseLeases",
            "Election.Leader",
            "Election.Observe",
            "Snapshot",
            "Hash",
            "HashKV");
    private static final Set<String> WRITE_METHODS = Set.of(
            "Put",
            "DeleteRange",
            "LeaseGrant",
            "LeaseRevoke",
            "Lock.Lock",
            "Lock.Unlock",
            "Election.Campaign",
            "Election.Proclaim",
            "Election.Resign",
            "Defragment",
            COMPACT,
            LOGIN);

    /** The member works for as long as these calls last. */
    private static final Set<String> TIMED_METHODS = Set.of(
            "Snapshot", "Hash", "HashKV", "Defragment", "Quotas.Usage", "UserAdd", "UserChangePassword", COMPACT);

    private Work() {}

    static double seconds(CostRow row) {
        double counted = (double) row.getCalls() * (isWrite(row) ? WRITE : CALL)
                + (double) Math.max(0, row.getTxnWrites() - row.getCalls()) * CHANGED_KEY
                + (double) row.getExaminedKeys() * EXAMINED_KEY
                + (double) row.getDeletedKeys() * CHANGED_KEY
                + (double) row.getRequestBytes() * RECEIVED_BYTE
                + (double) row.getResponseBytes() * (row.getMethod().equals("Watch") ? EVENT_BYTE : SENT_BYTE);
        if (row.getMethod().equals(LOGIN) && row.getMainError().equals(EtcdError.AUTH_FAILED.text())) {
            counted += (double) row.getErrors() * PASSWORD_HASH;
        } else if (row.getMethod().equals(COMPACT)) {
            counted += (double) (row.getCalls() - row.getErrors()) * COMPACTION;
        }
        // The time of limited calls includes their waits.
        double time = row.getLimitedCalls() > 0 ? 0 : row.getTimeNanos() / 1e3;
        double measured = isTimed(row) ? time : isLarge(row) ? Math.min(time, MAX_TIME_FACTOR * counted) : 0;
        return Math.max(counted, measured) / 1e6;
    }

    static boolean isTimed(CostRow row) {
        return TIMED_METHODS.contains(row.getMethod());
    }

    static boolean isWrite(CostRow row) {
        return WRITE_METHODS.contains(row.getMethod()) || row.getTxnWrites() > 0 || row.getWrittenBytes() > 0;
    }

    /** Returns about the amount with which the calls count against a client's rate of writes, or else of reads. */
    static double operations(CostRow row, boolean ofWrites) {
        long inTransactions = ofWrites ? row.getTxnWrites() : row.getTxnReads();
        boolean counts = ofWrites ? isWrite(row) : !isWrite(row) && READ_METHODS.contains(row.getMethod());
        return (double) Math.max(inTransactions, counts ? row.getCalls() : 0);
    }

    static boolean isLarge(CostRow row) {
        long calls = Math.max(1, row.getCalls());
        return row.getExaminedKeys() + row.getDeletedKeys() + row.getTxnWrites() >= SMALL_KEYS * calls
                || row.getRequestBytes() + row.getResponseBytes() >= SMALL_BYTES * calls;
    }

    static boolean usesKeys(CostRow row) {
        return row.getCalls() > 0 && KEY_METHODS.contains(row.getMethod());
    }

    /** Returns true for the calls that are fast on a healthy cluster. */
    static boolean isShort(CostRow row) {
        return usesKeys(row) && !isLarge(row);
    }
}
