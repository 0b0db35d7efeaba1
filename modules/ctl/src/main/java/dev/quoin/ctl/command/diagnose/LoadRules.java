package dev.quoin.ctl.command.diagnose;

import com.google.protobuf.ByteString;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.protocol.cost.CostRow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Finds the clients that took the members' time in the minutes in which calls were slow. */
final class LoadRules {
    /** The share of the added load from which a party is named. */
    private static final double SUSPECT_SHARE = 0.3;

    /** Repeated maintenance calls or logins that occupy a member for this share of a minute are harm in themselves. */
    private static final double OCCUPIED_SHARE = 0.2;

    private static final int LOOP_CALLS = 10;

    /** Fewer logins may be those of a fleet that has restarted. */
    private static final int LOOP_LOGINS = 2000;

    private final Slowdowns slowdowns;
    private final Advice advice;
    private final List<Slice> calm;

    LoadRules(Timeline timeline, Slowdowns slowdowns, Advice advice) {
        this.slowdowns = slowdowns;
        this.advice = advice;
        calm = timeline.slices().stream()
                .filter(slice -> slowdowns.in(slice).isEmpty() && loops(slice).isEmpty())
                .toList();
    }

    /**
     * Returns the loads that harmed a minute.
     *
     * @param hasMemberFault true if a member's own trouble can explain slow calls
     */
    List<Symptom> find(Slice slice, boolean hasMemberFault) {
        Baseline baseline = Baseline.of(slice, calm);
        List<Rows> suspects = List.of();
        // Without a calm minute, nothing shows that a load has risen, so a member's fault is the better explanation.
        if (slowdowns.in(slice).isPresent() && !(hasMemberFault && calm.isEmpty())) {
            suspects = suspects(slice.rows(), Party::owner, baseline);
            suspects = suspects.isEmpty() ? suspects(slice.rows(), CostRow::getMethod, baseline) : suspects;
        }
        if (suspects.isEmpty()) {
            return loops(slice).stream()
                    .map(loop -> symptom(
                            slice,
                            loop,
                            baseline,
                            "these calls occupied the members for "
                                    + Display.millis(1000 * Math.rint(occupiedSeconds(loop))) + "."))
                    .toList();
        }
        return suspects.stream()
                .map(rows -> symptom(slice, rows, baseline, slowdowns.in(slice).orElseThrow()))
                .toList();
    }

    /** Returns the groups that have at least doubled their work, and have a large share of all added work. */
    private static <K> List<Rows> suspects(Rows rows, Function<CostRow, K> column, Baseline baseline) {
        Map<K, Rows> groups = rows.groupBy(column);
        Map<K, Double> usual = baseline.work(column);
        ToDoubleFunction<Map.Entry<K, Rows>> added =
                group -> Math.max(0, group.getValue().work() - usual.getOrDefault(group.getKey(), 0.0));
        double least = Math.max(
                Work.NOTABLE,
                SUSPECT_SHARE * groups.entrySet().stream().mapToDouble(added).sum());
        return groups.entrySet().stream()
                .filter(group -> added.applyAsDouble(group)
                        >= Math.max(least, group.getValue().work() / 2))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static double occupiedSeconds(Rows rows) {
        return Math.max(
                rows.sum(Work::seconds),
                rows.where(row -> row.getLimitedCalls() == 0).sum(CostRow::getTimeNanos) / 1e9);
    }

    private static List<Rows> loops(Slice slice) {
        return slice
                .rows()
                .where(row -> (Work.isTimed(row) && !row.getMethod().startsWith("User"))
                        || row.getMethod().equals(Work.LOGIN))
                .groupBy(row -> List.of(Party.owner(row), row.getMethod()))
                .values()
                .stream()
                .filter(rows -> rows.sum(row -> (double) (row.getCalls() - row.getErrors()))
                                >= (Work.isTimed(rows.list().getFirst()) ? LOOP_CALLS : LOOP_LOGINS)
                        && occupiedSeconds(rows) >= OCCUPIED_SHARE * rows.seconds())
                .toList();
    }

    private Symptom symptom(Slice slice, Rows suspect, Baseline baseline, String harm) {
        Rows calls = suspect.heaviest(CostRow::getMethod, Work::seconds);
        CostRow heaviest = calls.list().stream()
                .max(Comparator.comparingDouble(Work::seconds))
                .orElseThrow();
        ByteString prefix = calls.mainPrefix(Work::seconds);
        Rows flood = calls.where(row -> row.getPrefix().startsWith(prefix));
        Party party = Party.of(flood, Work::seconds);
        String method = Display.text(heaviest.getMethod());
        String kind = "call-flood";
        String what = "A flood of " + method + " calls";
        String source = "";
        if (method.equals("Watch")
                && flood.sum(CostRow::getResponseBytes) > 100 * flood.sum(CostRow::getRequestBytes)) {
            kind = "watch-traffic";
            what = "Heavy watch traffic";
            source = writer(slice, prefix);
        } else if (method.equals(Work.LOGIN)) {
            kind = "login-flood";
            what = "A flood of logins";
        } else if (Work.isTimed(heaviest)) {
            what = "Repeated " + method + " calls";
        } else if (Work.isWrite(heaviest)) {
            kind = "write-flood";
            what = Work.isLarge(heaviest) ? "Large writes" : "A flood of writes";
        } else if (Work.isLarge(heaviest) && !method.equals("Watch")) {
            kind = "list-flood";
            what = "Expensive reads";
        }
        boolean canLimit = !kind.equals("watch-traffic");
        return new Symptom(
                kind,
                party.subject(prefix),
                slice.startMillis(),
                flood.sum(Work::seconds),
                what + Rows.under(prefix) + " by " + party.describe() + ".",
                "At " + slice.time() + ", " + harm + " " + flood.describe() + ". That is about "
                        + Math.round(100 * flood.work() / slice.rows().work()) + "% of the work of all clients."
                        + source,
                isOngoing -> isOngoing && canLimit ? advice.slowDown(slice, flood, baseline) : Advice.top(slice));
    }

    private static String writer(Slice slice, ByteString prefix) {
        Rows writes = slice.rows()
                .overlapping(prefix)
                .where(row -> row.getWrittenBytes() > 0)
                .heaviest(row -> List.of(Party.owner(row), row.getMethod()), CostRow::getWrittenBytes);
        return writes.isEmpty()
                ? ""
                : " The largest writer there was "
                        + Party.of(writes, CostRow::getWrittenBytes).describe() + ": " + writes.describe() + ".";
    }
}
