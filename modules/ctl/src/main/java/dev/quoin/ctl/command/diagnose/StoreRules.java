package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import dev.quoin.cli.text.HumanBytes;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.cost.Times;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.cost.MemberVitals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds changes in the size of the store that no single client explains. */
final class StoreRules {
    private static final double NEARLY_FULL = 0.8;
    private static final double LOST_SHARE = 0.2;
    private static final double GROWTH_FACTOR = 1.25;
    private static final long MIN_GROWTH_BYTES = 4 << 20;

    private StoreRules() {}

    static List<Finding> find(Timeline timeline) {
        List<Finding> findings = new ArrayList<>();
        List<Slice> slices = timeline.slices();
        double usualDeletions = Timeline.median(slices.stream()
                .mapToDouble(slice -> (double) deletedKeys(slice))
                .toArray());
        for (int i = 1; i < slices.size(); i++) {
            checkLostKeys(slices.get(i - 1), slices.get(i), usualDeletions, findings);
        }
        MemberVitals first = newest(slices.getFirst());
        MemberVitals now = newest(slices.getLast());
        boolean isNearlyFull = now.getQuotaBytes() > 0 && now.getStoreBytes() >= NEARLY_FULL * now.getQuotaBytes();
        if (isNearlyFull
                || now.getStoreBytes()
                        >= Math.max(
                                GROWTH_FACTOR * first.getStoreBytes(),
                                (double) first.getStoreBytes() + MIN_GROWTH_BYTES)) {
            long last = slices.getLast().startMillis();
            findings.add(new Finding(
                    isNearlyFull ? "store-nearly-full" : "store-growth",
                    Map.of(),
                    isNearlyFull
                            ? List.of(last)
                            : slices.stream().map(Slice::startMillis).toList(),
                    last,
                    !isNearlyFull,
                    isNearlyFull ? "The store is nearly full." : "The store has grown.",
                    "It holds " + HumanBytes.format(now.getStoreBytes()) + " of "
                            + HumanBytes.format(now.getQuotaBytes())
                            + ", and held " + HumanBytes.format(first.getStoreBytes()) + " at "
                            + Times.minute(slices.getFirst().startMillis()) + "." + mainWriter(slices),
                    "quoinctl du"));
        }
        return findings;
    }

    /** Returns the vitals of the member that has applied the most. */
    private static MemberVitals newest(Slice slice) {
        return slice.members().values().stream()
                .map(CostMinute::getVitals)
                .max(Comparator.comparingLong(MemberVitals::getRevision))
                .orElseThrow();
    }

    private static String mainWriter(List<Slice> slices) {
        Map<String, Long> written = slices.stream()
                .flatMap(slice -> slice.rows().stream())
                .filter(row -> row.getWrittenBytes() > 0)
                .collect(Collectors.groupingBy(
                        row -> Display.text(row.getUser().isEmpty() ? row.getClient() : row.getUser())
                                + (row.getPrefix().isEmpty() ? "" : " under " + Display.text(row.getPrefix())),
                        Collectors.summingLong(CostRow::getWrittenBytes)));
        return written.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> " The largest writer was " + most.getKey() + ", with " + HumanBytes.format(most.getValue())
                        + ".")
                .orElse("");
    }

    private static void checkLostKeys(Slice earlier, Slice slice, double usualDeletions, List<Finding> findings) {
        MemberVitals before = newest(earlier);
        long lost = before.getKeys() - newest(slice).getKeys();
        // The count of keys and the calls are cut at slightly different times, so both minutes are searched.
        long deleted = deletedKeys(earlier) + deletedKeys(slice);
        if (lost >= Math.max(Load.DELETION.floor, LOST_SHARE * before.getKeys())
                && deleted - 2 * usualDeletions < lost / 2.0) {
            findings.add(new Finding(
                    "vanished-keys",
                    Map.of(),
                    List.of(slice.startMillis()),
                    slice.startMillis(),
                    false,
                    number((double) lost) + " keys vanished, and diagnose cannot tell who removed them.",
                    "The deletions by clients of the asked members do not explain that. The keys belonged to leases that ended, or were deleted through another member."
                            + " The revision before was " + before.getRevision() + ".",
                    "quoinctl diff / " + before.getRevision()));
        }
    }

    private static long deletedKeys(Slice slice) {
        return slice.rows().stream().mapToLong(CostRow::getDeletedKeys).sum();
    }

    /** Returns a sentence on how the store changed during some minutes, or an empty string if that is unknown. */
    static String change(Timeline timeline, Slice first, Slice last) {
        return timeline.slices().stream()
                .filter(slice -> slice.startMillis() == first.startMillis() - Slice.MINUTE_MILLIS)
                .map(StoreRules::newest)
                .map(before -> " Meanwhile, the store went from " + size(before) + " to " + size(newest(last)) + ".")
                .findAny()
                .orElse("");
    }

    private static String size(MemberVitals vitals) {
        return number((double) vitals.getKeys()) + " keys and " + HumanBytes.format(vitals.getStoreBytes());
    }
}
