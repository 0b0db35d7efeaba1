package dev.quoin.ctl.command.diagnose;

import dev.quoin.protocol.cost.CostRow;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * One kind of load of one client in one minute.
 *
 * @param rows the rows that contribute to the load
 * @param amount the load, in the unit of {@link Load#floor}
 * @param share its share of the load of all clients
 */
record Activity(Slice slice, List<CostRow> rows, double amount, double share) {
    long sum(ToLongFunction<CostRow> measure) {
        return rows.stream().mapToLong(measure).sum();
    }

    double perSecond(ToLongFunction<CostRow> measure) {
        return sum(measure) / slice.seconds();
    }

    double perCall(ToLongFunction<CostRow> measure) {
        return (double) sum(measure) / Math.max(1, sum(CostRow::getCalls));
    }
}
