package dev.quoin.ctl.command.revert;

import com.google.protobuf.ByteString;
import dev.quoin.cli.text.HumanBytes;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.print.Shown;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.record.KeyChange;
import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.TreeMap;

/** Prints changes for people: one line for each, and at the end the totals of each user. */
final class ChangeLines {
    private static final int MAX_LINES_PER_REVISION = 10;
    private static final int MAX_VALUE_BYTES = 60;
    private static final int MAX_USERS = 100;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);

    private final PrintStream out;
    private final Map<String, Totals> totals = new TreeMap<>();
    private long revision;
    private long changesInRevision;

    private static final class Totals {
        long puts;
        long deletions;
    }

    ChangeLines(PrintStream out) {
        this.out = out;
    }

    void print(KeyChange change) {
        KeyValue kv = change.getEvent().getKv();
        if (kv.getModRevision() != revision) {
            endRevision();
            revision = kv.getModRevision();
        }
        boolean isDeletion = change.getEvent().getType() == Event.EventType.DELETE;
        String author = author(change);
        boolean isCounted = totals.size() < MAX_USERS || totals.containsKey(author);
        Totals sums = totals.computeIfAbsent(isCounted ? author : "other users", _ -> new Totals());
        sums.puts += isDeletion ? 0 : 1;
        sums.deletions += isDeletion ? 1 : 0;
        if (++changesInRevision <= MAX_LINES_PER_REVISION) {
            String key = Shown.key(kv.getKey());
            out.println(TIME.format(Instant.ofEpochMilli(change.getTime())) + "  rev " + revision + "  " + author + "  "
                    + (isDeletion ? "deleted " + key + cause(change) : "put " + key + " = " + value(kv.getValue())));
        }
    }

    /** Prints the totals, and returns false if there were no changes. */
    boolean finish() {
        endRevision();
        totals.forEach((author, sums) ->
                out.println("total of " + author + ": " + sums.puts + " put(s), " + sums.deletions + " deletion(s)"));
        return !totals.isEmpty();
    }

    private void endRevision() {
        if (changesInRevision > MAX_LINES_PER_REVISION) {
            out.println(
                    "  ... and " + (changesInRevision - MAX_LINES_PER_REVISION) + " more key(s) in rev " + revision);
        }
        changesInRevision = 0;
    }

    private static String author(KeyChange change) {
        if (RoleAccounts.isShared(change.getUser())) {
            return "an external user of " + Shown.quoted(change.getUser());
        }
        if (!change.getUser().isEmpty()) {
            return "user " + Shown.quoted(change.getUser());
        }
        return change.getEndedLease() == 0 ? "anonymous" : "lease end";
    }

    private static String cause(KeyChange change) {
        if (change.getEndedLease() != 0) {
            String lease = "lease " + Raw.hex16(change.getEndedLease());
            return change.getUser().isEmpty()
                    ? " (" + lease + " expired, or an administrator revoked it)"
                    : " (revoked " + lease + ")";
        }
        return change.getRangeEnd().isEmpty()
                ? ""
                : " (range from " + Shown.quoted(change.getRangeKey()) + " to " + Shown.quoted(change.getRangeEnd())
                        + ")";
    }

    private static String value(ByteString value) {
        return value.size() <= MAX_VALUE_BYTES
                ? Shown.quoted(value)
                : Shown.quoted(value.substring(0, MAX_VALUE_BYTES)) + "... (" + HumanBytes.format(value.size()) + ")";
    }
}
