package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import com.google.protobuf.ByteString;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.error.EtcdError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds clients whose calls keep failing, or are held back by a limit. */
final class ErrorRules {
    private static final int MIN_ERRORS = 10;

    /** One failed call can ruin a task of many, such as a list of several pages. */
    private static final double FAILED_SHARE = 0.05;

    /** Clients also cancel calls whose result they no longer need. */
    private static final double CANCELED_SHARE = 0.5;

    private static final double LIMITED_SHARE = 0.5;

    /** A client that is this frequent is named as the cause of reads and watches that find their revision compacted. */
    private static final int FREQUENT_COMPACTIONS = 3;

    /** Programs use these errors as results, or continue on another member. */
    private static final Set<String> RESULTS = Stream.of(
                    EtcdError.AUTH_NOT_ENABLED,
                    EtcdError.USER_ALREADY_EXIST,
                    EtcdError.ROLE_ALREADY_EXIST,
                    EtcdError.LEASE_EXIST,
                    EtcdError.STOPPED)
            .map(EtcdError::text)
            .collect(Collectors.toUnmodifiableSet());

    private static final List<String> TOKEN_ERRORS =
            List.of(EtcdError.INVALID_AUTH_TOKEN.text(), EtcdError.AUTH_OLD_REVISION.text());

    private ErrorRules() {}

    /**
     * Returns the failures of a minute.
     *
     * @param hasKnownSlowdown true if another finding explains the calls that timed out
     */
    static List<Symptom> find(Timeline timeline, Slice slice, boolean hasKnownSlowdown) {
        List<Symptom> symptoms = new ArrayList<>();
        // A member that stops ends its streams, and their clients continue elsewhere.
        Rows all = new Rows(
                slice.minutes().stream()
                        .flatMap(minute -> {
                            boolean stops = timeline.endsProcess(minute);
                            return minute.costs().getRowsList().stream()
                                    .filter(row -> !stops || (Work.isShort(row) && row.getSlowCalls() == 0));
                        })
                        .toList(),
                slice.rows().seconds());
        all.groupBy(Party::owner).values().forEach(rows -> {
            Rows limited = rows.where(row -> row.getLimitedCalls() > 0);
            if (limited.sum(CostRow::getLimitedCalls) >= MIN_ERRORS
                    && (limited.perCall(CostRow::getLimitedCalls) >= LIMITED_SHARE
                            || limited.sum(CostRow::getErrors) >= MIN_ERRORS)) {
                symptoms.add(limited(slice, limited));
            }
            rows.where(row -> row.getLimitedCalls() == 0
                            && row.getErrors()
                                    >= (row.getMainError().equals("CANCELLED") ? CANCELED_SHARE : FAILED_SHARE)
                                            * Math.max(1, row.getCalls())
                            && !isResult(row)
                            && !(hasKnownSlowdown && 2 * row.getSlowCalls() >= row.getErrors()))
                    .groupBy(CostRow::getMainError)
                    .forEach((error, failed) -> {
                        if (failed.sum(CostRow::getErrors) >= MIN_ERRORS && !isRenewedToken(slice, failed, error)) {
                            symptoms.add(failing(slice, failed, error));
                        }
                    });
        });
        return symptoms;
    }

    private static boolean isResult(CostRow row) {
        String error = row.getMainError();
        // A health probe reads the key "health", and accepts a denial.
        boolean isProbe = row.getMethod().equals("Range")
                && row.getPrefix().isEmpty()
                && error.equals(EtcdError.PERMISSION_DENIED.text())
                && row.getRequestBytes() <= 10 * row.getCalls();
        // A client tries a lock by waiting briefly.
        boolean isTry = Set.of("Lock.Lock", "Election.Campaign").contains(row.getMethod())
                && Set.of("CANCELLED", "DEADLINE_EXCEEDED").contains(error);
        return isProbe
                || isTry
                || RESULTS.contains(error)
                || error.equals("election: no leader")
                || (row.getMethod().equals("LeaseRevoke") && error.equals(EtcdError.LEASE_NOT_FOUND.text()));
    }

    /** Calls with an expired token have no user, so their row fails completely even if the clients log in again. */
    private static boolean isRenewedToken(Slice slice, Rows failed, String error) {
        Set<String> addresses = failed.groupBy(CostRow::getClient).keySet();
        return TOKEN_ERRORS.stream().anyMatch(error::contains)
                && slice.rows()
                                .where(row -> addresses.contains(row.getClient())
                                        && !row.getUser().isEmpty())
                                .sum(row -> (double) (row.getCalls() - row.getErrors()))
                        >= failed.sum(CostRow::getErrors)
                && slice.rows()
                                .where(row -> addresses.contains(row.getClient())
                                        && row.getMethod().equals(Work.LOGIN))
                                .sum(row -> (double) (row.getCalls() - row.getErrors()))
                        > 0;
    }

    private static Symptom limited(Slice slice, Rows rows) {
        Party party = Party.of(rows, CostRow::getLimitedCalls);
        return new Symptom(
                "client-limit",
                party.subject(ByteString.EMPTY),
                slice.startMillis(),
                rows.sum(CostRow::getLimitedCalls),
                "A client limit holds back " + party.describe() + ".",
                "At " + slice.time() + ", a rule that an operator has set delayed or refused "
                        + number(rows.sum(CostRow::getLimitedCalls)) + " of its calls, and "
                        + number(rows.sum(CostRow::getErrors)) + " failed.",
                _ -> "quoinctl quota list");
    }

    private static Symptom failing(Slice slice, Rows rows, String error) {
        Party party = Party.of(rows, CostRow::getErrors);
        ByteString prefix = rows.mainPrefix(CostRow::getErrors);
        String method = rows.main(CostRow::getMethod, CostRow::getErrors);
        String calls =
                method.equals(Work.LOGIN) ? "Logins" : method.isEmpty() ? "Calls" : Display.text(method) + " calls";
        String victims = calls + Rows.under(prefix) + " by " + party.describe();
        String evidence = "At " + slice.time() + ", " + number(rows.sum(CostRow::getErrors)) + " of "
                + number(Math.max(rows.sum(CostRow::getErrors), rows.sum(CostRow::getCalls))) + " failed.";
        Rows compactions = slice.rows()
                .where(row -> row.getMethod().equals(Work.COMPACT))
                .heaviest(Party::owner, CostRow::getCalls);
        if (error.contains(EtcdError.COMPACTED.text()) && compactions.sum(CostRow::getCalls) >= FREQUENT_COMPACTIONS) {
            Party compactor = Party.of(compactions, CostRow::getCalls);
            return new Symptom(
                    "frequent-compaction",
                    compactor.subject(ByteString.EMPTY),
                    slice.startMillis(),
                    rows.sum(CostRow::getErrors),
                    "Frequent compactions by " + compactor.describe() + " remove history that clients still need.",
                    victims + " found their revision compacted. " + evidence + " There were "
                            + number(compactions.sum(CostRow::getCalls)) + " compactions.",
                    _ -> "Make that program compact less often, and keep several minutes of history.");
        }
        Map<String, String> subject = party.subject(prefix);
        subject.put("error", error);
        return new Symptom(
                "failing-calls",
                subject,
                slice.startMillis(),
                rows.sum(CostRow::getErrors),
                victims + " fail" + (error.isEmpty() ? "." : " with \"" + Display.text(error) + "\"."),
                evidence + " A request had " + Rows.bytes(rows.perCall(CostRow::getRequestBytes)) + " on average.",
                _ -> next(slice, error));
    }

    private static String next(Slice slice, String error) {
        if (error.contains(EtcdError.PERMISSION_DENIED.text())) {
            return "Compare the keys that the program uses with the permissions of its roles.";
        }
        if (error.contains(EtcdError.AUTH_FAILED.text())) {
            return "Correct the user name or the password in the program at that address.";
        }
        if (error.contains(EtcdError.NO_SPACE.text()) || error.contains(EtcdError.REQUEST_TOO_MANY_REQUESTS.text())) {
            // Without an alarm, a prefix quota causes these errors.
            boolean hasAlarm = CheckRules.recorded(slice).stream()
                    .anyMatch(check -> "ALARM".equals(check.subject().get("check")));
            return hasAlarm ? "quoinctl alarm list" : "quoinctl quota list";
        }
        if (error.contains(EtcdError.COMPACTED.text())) {
            return "Keep more history at each compaction, or make the program read the current state after this error.";
        }
        return Advice.top(slice);
    }
}
