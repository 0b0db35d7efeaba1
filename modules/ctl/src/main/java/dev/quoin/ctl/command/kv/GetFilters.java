package dev.quoin.ctl.command.kv;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flags;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeRequest.SortOrder;
import dev.quoin.protocol.rpc.RangeRequest.SortTarget;
import java.util.Locale;

/** Applies the sort and revision filter flags of {@code get} to a request. */
final class GetFilters {
    private GetFilters() {}

    static void sort(Flags flags, RangeRequest.Builder request) {
        SortOrder order = switch (flags.text("order").toUpperCase(Locale.ROOT)) {
            case "ASCEND" -> SortOrder.ASCEND;
            case "DESCEND" -> SortOrder.DESCEND;
            case "" -> SortOrder.NONE;
            default -> throw bad("bad sort order " + flags.text("order"));
        };
        SortTarget target = switch (flags.text("sort-by").toUpperCase(Locale.ROOT)) {
            case "CREATE" -> SortTarget.CREATE;
            case "KEY", "" -> SortTarget.KEY;
            case "MODIFY" -> SortTarget.MOD;
            case "VALUE" -> SortTarget.VALUE;
            case "VERSION" -> SortTarget.VERSION;
            default -> throw bad("bad sort target " + flags.text("sort-by"));
        };
        // Ascending key order is the default, so do not request it. An explicit sort order makes the server read all
        // keys before it applies the limit.
        boolean natural = target == SortTarget.KEY && order == SortOrder.ASCEND;
        request.setSortTarget(target).setSortOrder(natural ? SortOrder.NONE : order);
    }

    static void revisions(Flags flags, RangeRequest.Builder request) {
        long minCreate = Math.max(0, flags.number("min-create-rev"));
        long maxCreate = Math.max(0, flags.number("max-create-rev"));
        if (maxCreate > 0 && minCreate > maxCreate) {
            throw bad("getMinCreateRev(=" + minCreate + ") > getMaxCreateRev(=" + maxCreate + ")");
        }
        long minMod = Math.max(0, flags.number("min-mod-rev"));
        long maxMod = Math.max(0, flags.number("max-mod-rev"));
        if (maxMod > 0 && minMod > maxMod) {
            throw bad("getMinModRev(=" + minMod + ") > getMaxModRev(=" + maxMod + ")");
        }
        request.setMinCreateRevision(minCreate).setMaxCreateRevision(maxCreate);
        request.setMinModRevision(minMod).setMaxModRevision(maxMod);
    }

    private static ExitException bad(String text) {
        return ExitException.of(ExitCode.BAD_FEATURE, text);
    }
}
