package dev.quoin.core.cost;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.protocol.check.CheckResult;
import dev.quoin.protocol.check.CheckResult.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the worst failed result of each check and subject during the current minute. Thread-safe. */
public final class MinuteChecks {
    /** Together with the rows, the results must fit into a slot of the cost file. */
    private static final int MAX_BYTES = 8 << 10;

    private static final int MAX_RESULTS = 32;

    @GuardedBy("this")
    private final Map<List<String>, CheckResult> worst = new LinkedHashMap<>();

    /** Records results. Of two with the same severity, the later one is kept. */
    public synchronized void observe(List<CheckResult> results) {
        for (CheckResult result : results) {
            if (result.getSeverity() == Severity.WARNING || result.getSeverity() == Severity.ERROR) {
                worst.merge(
                        List.of(result.getId(), result.getSubject()),
                        result,
                        (old, next) -> old.getSeverityValue() > next.getSeverityValue() ? old : next);
            }
        }
        if (worst.size() > MAX_RESULTS) {
            worst.values().retainAll(ranked().subList(0, MAX_RESULTS));
        }
    }

    /** Returns the results that fit, errors first. */
    synchronized List<CheckResult> read(boolean endsMinute) {
        List<CheckResult> kept = new ArrayList<>();
        int bytes = 0;
        for (CheckResult result : ranked()) {
            if (bytes + result.getSerializedSize() <= MAX_BYTES) {
                bytes += result.getSerializedSize();
                kept.add(result);
            }
        }
        if (endsMinute) {
            worst.clear();
        }
        return kept;
    }

    @GuardedBy("this")
    private List<CheckResult> ranked() {
        return worst.values().stream()
                .sorted(Comparator.comparingInt(CheckResult::getSeverityValue).reversed())
                .toList();
    }
}
