package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.cost.MemberVitals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the clients that fill the store, once its space is at risk. */
final class SpaceRules {
    /** Growth is a risk if it would reach the quota this soon. */
    private static final double SOON_MINUTES = 15;

    /** The same, for a store that is half full. */
    private static final double HALF_FULL_MINUTES = 120;

    /** The same, for a store that has grown in each of the last {@link #LONG_GROWTH} minutes. */
    private static final double LONG_GROWTH_MINUTES = 12 * 60;

    private static final int LONG_GROWTH = 75;

    private static final double NEARLY_FULL = 0.9;

    /** The sizes of a steady store differ by this share from cycle to cycle. */
    private static final double TOLERANCE = 0.02;

    private SpaceRules() {}

    static List<Symptom> find(Timeline timeline) {
        List<Symptom> symptoms = new ArrayList<>();
        // Between two compactions, every store grows. A writer fills it only beyond the size of its earlier cycles.
        Map<List<?>, Long> highest = new HashMap<>();
        long peak = timeline.slices().stream()
                .mapToLong(slice -> slice.newest().getStoreBytes())
                .max()
                .orElseThrow();
        int growing = 0;
        for (Slice slice : timeline.slices()) {
            MemberVitals now = slice.newest();
            Rows writes = slice.rows().where(row -> row.getWrittenBytes() > 0);
            Rows main = mainWriter(writes);
            List<?> writer =
                    List.of(Party.of(main, CostRow::getWrittenBytes), main.mainPrefix(CostRow::getWrittenBytes));
            boolean isNewHigh = now.getStoreBytes() > highest.getOrDefault(writer, 0L);
            boolean endsCycle = timeline.offset(slice, 1)
                    .filter(next -> next.newest().getStoreBytes() < now.getStoreBytes())
                    .isPresent();
            highest.merge(writer, (long) (now.getStoreBytes() * (endsCycle ? 1 + TOLERANCE : 1)), Math::max);
            growing = isNewHigh ? growing + 1 : 0;
            double added = timeline.offset(slice, -1)
                    .map(before ->
                            (double) (now.getStoreBytes() - before.newest().getStoreBytes()))
                    .orElse(Math.min((double) now.getStoreBytes(), writes.sum(CostRow::getWrittenBytes)));
            if (!isNewHigh
                    || added <= 0
                    || now.getQuotaBytes() <= 0
                    || writes.isEmpty()
                    || isUndone(timeline, slice, peak)) {
                continue;
            }
            double minutesLeft =
                    Math.max(0, now.getQuotaBytes() - now.getStoreBytes()) / (added / writes.seconds() * 60);
            double horizon = growing >= LONG_GROWTH
                    ? LONG_GROWTH_MINUTES
                    : 2 * now.getStoreBytes() >= now.getQuotaBytes() ? HALF_FULL_MINUTES : SOON_MINUTES;
            // A trickle into a store that is already full has not filled it.
            if (minutesLeft <= horizon && added >= now.getQuotaBytes() / LONG_GROWTH_MINUTES / 2) {
                symptoms.add(filling(slice, main, added, minutesLeft));
            }
        }
        // An import that has ended with plenty of space left has done no harm.
        MemberVitals last = timeline.slices().getLast().newest();
        boolean wasTight = 2 * peak >= last.getQuotaBytes();
        return wasTight || symptoms.stream().anyMatch(symptom -> timeline.isPresent(symptom.minute()))
                ? symptoms
                : List.of();
    }

    /** Returns true if a compaction has freed the space of this cycle, and the store was never nearly full. */
    private static boolean isUndone(Timeline timeline, Slice slice, long peak) {
        long size = slice.newest().getStoreBytes();
        return peak < NEARLY_FULL * slice.newest().getQuotaBytes()
                && timeline.slices().stream()
                        .filter(later -> later.startMillis() > slice.startMillis())
                        .anyMatch(later -> later.newest().getStoreBytes() <= size * (1 + TOLERANCE)
                                && later.newest().getCompactedRevision()
                                        > slice.newest().getCompactedRevision());
    }

    /** Returns the rows of the client that has written most of the bytes, or all rows if there is none. */
    private static Rows mainWriter(Rows writes) {
        Rows own = writes.heaviest(Party::owner, CostRow::getWrittenBytes);
        return 2 * own.sum(CostRow::getWrittenBytes) >= writes.sum(CostRow::getWrittenBytes) ? own : writes;
    }

    private static Symptom filling(Slice slice, Rows main, double added, double minutesLeft) {
        ByteString prefix = main.mainPrefix(CostRow::getWrittenBytes);
        Party party = Party.of(main, CostRow::getWrittenBytes);
        Rows calls = main.where(row -> row.getPrefix().startsWith(prefix))
                .heaviest(CostRow::getMethod, CostRow::getWrittenBytes);
        MemberVitals now = slice.newest();
        return new Symptom(
                "growing-prefix",
                party.subject(prefix),
                slice.startMillis(),
                (double) slice.startMillis(),
                "The store is being filled" + Rows.under(prefix) + " by " + party.describe() + ".",
                "At " + slice.time() + ", it grew by " + Rows.bytes(added) + " to "
                        + Rows.bytes((double) now.getStoreBytes())
                        + " of " + Rows.bytes((double) now.getQuotaBytes()) + ", with " + number((double) now.getKeys())
                        + " keys. "
                        + (minutesLeft < 2
                                ? ""
                                : "At that rate, it is full in " + Math.round(minutesLeft) + " minutes. ")
                        + calls.describe() + ".",
                _ -> prefix.isEmpty() ? "quoinctl du" : Advice.onPrefix(slice, "du", prefix, "", ""));
    }
}
