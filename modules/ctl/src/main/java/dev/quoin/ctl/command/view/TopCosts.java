package dev.quoin.ctl.command.view;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flags;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.cost.Column;
import dev.quoin.ctl.command.cost.CostRanking;
import dev.quoin.ctl.command.cost.CostReader;
import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.ctl.command.cost.StoredCosts;
import dev.quoin.ctl.command.cost.Times;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.cost.CostListRequest.Grouping;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.rpc.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the part of {@code top} that shows costs. Used by one thread at a time. */
final class TopCosts {
    private static final long MINUTE_MILLIS = 60_000;

    private final CostReader reader;
    private final CostRanking.Options options;
    /** The current minute of each member at the last refresh, by member ID. */
    private final Map<Long, CostMinute> shown = new HashMap<>();

    private List<Member> members;

    /** A ranking, and the members that it was made from. */
    record Report(CostRanking ranking, List<MemberCosts> members) {
        List<String> lines() {
            List<String> lines = new ArrayList<>(ranking.lines());
            lines.addAll(MemberCosts.failureLines(members));
            return lines;
        }

        Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>(ranking.fields());
            fields.put("unasked_members", MemberCosts.failures(members));
            return fields;
        }
    }

    TopCosts(CostReader reader, CostRanking.Options options) throws RpcException {
        this.reader = reader;
        this.options = options;
        this.members = reader.members();
    }

    /** Returns the options, or null if the flags ask for no costs. */
    static CostRanking.@Nullable Options options(Flags flags) {
        String by = flags.text("by");
        boolean onlyWrites = by.isEmpty() && flags.on("prefixes");
        if (onlyWrites) {
            by = "prefix";
        }
        if (by.isEmpty()
                && List.of("at", "window", "sort", "limit", "data-dir").stream().noneMatch(flags::isGiven)) {
            return null;
        }
        Grouping grouping = switch (by) {
            case "", "all" -> Grouping.ALL;
            case "user" -> Grouping.USER;
            case "client" -> Grouping.CLIENT;
            case "prefix" -> Grouping.PREFIX;
            case "method" -> Grouping.METHOD;
            default -> throw invalid("by", by, "user, client, prefix, method, all");
        };
        String sort = flags.text("sort");
        Column column = Arrays.stream(Column.values())
                .filter(each -> each.flagValue().equals(sort))
                .findAny()
                .orElse(null);
        if (column == null && !sort.isEmpty()) {
            throw invalid("sort", sort, sortValues());
        }
        if (flags.number("limit") < 1 || flags.duration("window").toMillis() < MINUTE_MILLIS) {
            throw ExitException.badArguments("--limit must be at least 1, and --window at least 1m");
        }
        return new CostRanking.Options(
                grouping, column, Math.clamp(flags.number("limit"), 1, Integer.MAX_VALUE), onlyWrites);
    }

    static String sortValues() {
        return Arrays.stream(Column.values()).map(Column::flagValue).collect(Collectors.joining(", "));
    }

    private static ExitException invalid(String flag, String value, String expected) {
        return ExitException.badArguments(
                "invalid value " + GoQuote.quote(value) + " for --" + flag + ": expected one of " + expected);
    }

    /** Returns the costs of the current minute and of those that ended within the window. */
    Report recent(Duration window) {
        List<MemberCosts> costs = read(window.toMillis());
        CostRanking ranking = new CostRanking(options);
        costs.forEach(member -> ranking.add(member.minutes(), null));
        return new Report(ranking, costs);
    }

    /** Returns the costs since the previous call, or those of the last minute at first. */
    Report sinceLastRefresh(Duration interval) {
        try {
            members = reader.members();
        } catch (RpcException e) {
            // The last list is used. The report names the members that do not respond.
        }
        List<MemberCosts> costs = read(interval.toMillis() + MINUTE_MILLIS);
        CostRanking ranking = new CostRanking(options);
        for (MemberCosts member : costs) {
            CostMinute before = shown.remove(member.id());
            List<CostMinute> minutes = member.minutes();
            List<CostMinute> since = minutes.stream()
                    .dropWhile(minute -> before == null || minute.getStartMillis() != before.getStartMillis())
                    .toList();
            ranking.add(since.isEmpty() ? minutes : since, since.isEmpty() ? null : before);
            if (!minutes.isEmpty()) {
                shown.put(member.id(), minutes.getLast());
            }
        }
        return new Report(ranking, costs);
    }

    /** Returns the costs of a window that ends with the minute of a time. */
    Report at(Instant time, Duration window) {
        return window(options, read(0), time.toEpochMilli(), window);
    }

    /** Returns the saved costs of a window that ends with the minute of a time, or else with the newest minute. */
    static Report stored(Run run, CostRanking.Options options, @Nullable Instant time, Duration window) {
        List<MemberCosts> members = StoredCosts.read(run, options.requested());
        long newest = members.stream()
                .filter(member -> !member.minutes().isEmpty())
                .mapToLong(member -> MemberCosts.clockMinute(member.minutes().getLast()))
                .max()
                .orElseThrow();
        return window(options, members, time == null ? newest : time.toEpochMilli(), window);
    }

    private static Report window(CostRanking.Options options, List<MemberCosts> members, long millis, Duration window) {
        long last = Math.floorDiv(millis, MINUTE_MILLIS) * MINUTE_MILLIS;
        List<MemberCosts> costs = new ArrayList<>();
        CostRanking ranking = new CostRanking(options);
        for (MemberCosts member : members) {
            List<CostMinute> minutes = member.minutes().stream()
                    .filter(minute -> MemberCosts.clockMinute(minute) <= last
                            && MemberCosts.clockMinute(minute) > last - window.toMillis())
                    .toList();
            ranking.add(minutes, null);
            boolean lacksTime = minutes.isEmpty() && !member.minutes().isEmpty();
            costs.add(lacksTime ? withoutData(member) : member);
        }
        if (ranking.isEmpty()) {
            throw ExitException.of(
                    ExitCode.ERROR,
                    "no member has costs for " + Times.rfc3339(last) + "\n"
                            + Raw.ofText(String.join("\n", MemberCosts.failureLines(costs))));
        }
        return new Report(ranking, costs);
    }

    private static MemberCosts withoutData(MemberCosts member) {
        String first = Times.minute(member.minutes().getFirst().getStartMillis());
        String last = Times.minute(member.minutes().getLast().getStartMillis());
        return new MemberCosts(
                member.id(), member.name(), List.of(), "it has costs only from " + first + " UTC to " + last + " UTC");
    }

    private List<MemberCosts> read(long maxAgeMillis) {
        return reader.read(
                members,
                CostListRequest.newBuilder()
                        .setBy(options.requested())
                        .setMaxAgeMillis(maxAgeMillis)
                        .build());
    }
}
