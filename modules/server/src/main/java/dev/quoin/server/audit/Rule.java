package dev.quoin.server.audit;

import dev.quoin.core.audit.AuditRecord;
import dev.quoin.core.audit.AuditTargets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * One rule of an audit policy. An empty condition matches all calls. Thread-safe.
 *
 * @param records whether matching calls are recorded or excluded
 * @param methods method names
 * @param prefixes key prefixes
 * @param users user names
 */
record Rule(boolean records, Set<String> methods, List<byte[]> prefixes, Set<String> users) {
    static final Rule ANYTHING = new Rule(true, Set.of(), List.of(), Set.of());

    boolean fits(AuditRecord record) {
        return (methods.isEmpty() || methods.contains(record.method()))
                && (users.isEmpty() || users.contains(record.caller().toString()))
                && (prefixes.isEmpty() || touches(record.targets()));
    }

    /**
     * Returns true if the keys of a call match this rule's prefixes. A rule that records calls matches if the call may
     * touch any key under the prefixes. A rule that excludes calls matches only if all keys of the call are known to be
     * under the prefixes.
     */
    private boolean touches(AuditTargets targets) {
        List<AuditTargets.Range> ranges = targets.ranges();
        return records
                ? targets.leftOut() > 0 || ranges.stream().anyMatch(this::overlaps)
                : targets.leftOut() == 0 && !ranges.isEmpty() && ranges.stream().allMatch(this::contains);
    }

    private boolean overlaps(AuditTargets.Range range) {
        for (byte[] prefix : prefixes) {
            if (startsWith(range.key(), prefix) || range.end().length > 0 && isInside(prefix, range)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if a range that starts before the prefix extends into it. */
    private static boolean isInside(byte[] prefix, AuditTargets.Range range) {
        return Arrays.compareUnsigned(range.key(), prefix) < 0
                && (isOpen(range) || Arrays.compareUnsigned(prefix, range.end()) < 0);
    }

    private boolean contains(AuditTargets.Range range) {
        for (byte[] prefix : prefixes) {
            if (startsWith(range.key(), prefix) && (range.end().length == 0 || endsWithin(range, prefix))) {
                return true;
            }
        }
        return false;
    }

    private static boolean endsWithin(AuditTargets.Range range, byte[] prefix) {
        byte[] end = range.end();
        return !isOpen(range) && !range.cut() && (startsWith(end, prefix) || Arrays.equals(end, behind(prefix)));
    }

    /** Returns the exclusive end of the key range that the prefix covers, or an empty array if the range has no end. */
    private static byte[] behind(byte[] prefix) {
        for (int i = prefix.length - 1; i >= 0; i--) {
            if (prefix[i] != -1) {
                byte[] next = Arrays.copyOf(prefix, i + 1);
                next[i]++;
                return next;
            }
        }
        return new byte[0];
    }

    private static boolean isOpen(AuditTargets.Range range) {
        return range.end().length == 1 && range.end()[0] == 0;
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.mismatch(key, 0, prefix.length, prefix, 0, prefix.length) < 0;
    }
}
