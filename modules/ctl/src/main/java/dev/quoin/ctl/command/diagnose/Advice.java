package dev.quoin.ctl.command.diagnose;

import com.google.protobuf.ByteString;
import dev.quoin.cli.command.ShellCommand;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.quota.LimitRule;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the commands that findings suggest. Each one is safe to run as printed. */
final class Advice {
    private static final long LIMIT_SECONDS = 900;

    /** A limit is this multiple of the normal load, and at least this share of the flood. */
    private static final double HEADROOM = 2;

    private static final double FLOOD_SHARE = 0.05;

    /** A member reports the client of a Unix socket under another kind of name, which a rule cannot have. */
    private static final Pattern IP_ADDRESS = Pattern.compile("[\\p{XDigit}]*[:.][\\p{XDigit}:.]+");

    private static final List<ByteString> KUBERNETES_ROOTS = Stream.of(
                    "/registry/", "/kubernetes.io/", "/openshift.io/")
            .map(ByteString::copyFromUtf8)
            .toList();

    /** The methods that count against a rate, besides the writes. */
    private static final Set<String> LIMITED_READS = Set.of(
            "Range", "RangeStream", "Txn", "Watch", "LeaseTimeToLive", "LeaseLeases", "Snapshot", "Hash", "HashKV");

    private final Timeline timeline;
    private final @Nullable List<LimitRule> rules;

    /** Creates the advice for a cluster with these client limits, which are null if they are unknown. */
    Advice(Timeline timeline, @Nullable List<LimitRule> rules) {
        this.timeline = timeline;
        this.rules = rules;
    }

    static String top(Slice slice) {
        return "quoinctl top --by=all --at=" + slice.time();
    }

    /** Returns a command for a prefix. The prefix comes first if it can, so that the operator can append flags. */
    static String onPrefix(Slice slice, String command, ByteString prefix, String arguments, String flags) {
        String raw = Bytes.raw(prefix);
        if (!ShellCommand.isExpressible(raw)) {
            return top(slice);
        }
        String words = " " + ShellCommand.word(raw) + arguments;
        return "quoinctl " + command + (raw.startsWith("-") ? flags + " --" + words : words + flags);
    }

    static boolean isKubernetes(ByteString prefix) {
        return KUBERNETES_ROOTS.stream().anyMatch(prefix::startsWith);
    }

    /**
     * Returns a temporary limit for a flood, or another step if every limit would also hold back innocent clients.
     *
     * @param flood rows of one method
     * @param calm the minutes that show the normal load
     */
    String slowDown(Slice slice, Rows flood, List<Slice> calm) {
        CostRow first = flood.heaviest(row -> row, Work::seconds).list().getFirst();
        Party party = Party.of(flood, Work::seconds);
        boolean isWrite = Work.isWrite(first);
        Predicate<CostRow> ofUser = row -> row.getUser().equals(party.user());
        Predicate<CostRow> ofAddress = row -> row.getClient().equals(party.address());
        // An API server carries the requests of a whole Kubernetes cluster.
        if (!slice.rows()
                .where(party.user().isEmpty() ? ofUser.and(ofAddress) : ofUser)
                .where(row -> isKubernetes(row.getPrefix()))
                .isEmpty()) {
            return "Find the Kubernetes client in the API server's audit log, and slow it with "
                    + (isWrite ? "a ResourceQuota or " : "")
                    + "API Priority and Fairness. Do not limit the API server.";
        }
        List<LimitRule> existing = rules;
        if (existing == null || !(isWrite || LIMITED_READS.contains(first.getMethod()))) {
            return top(slice);
        }
        LimitRule.Builder target = LimitRule.newBuilder();
        Predicate<CostRow> affected;
        // Anyone can name a user in a login, so only an address's rate slows logins.
        if (!first.getMethod().equals(Work.LOGIN)
                && isLimitable(party.user())
                && floodsEverywhere(slice, flood, ofUser)) {
            target.setUser(party.user());
            affected = ofUser;
        } else if (IP_ADDRESS.matcher(party.address()).matches() && hasNoOtherUser(party)) {
            target.setClient(party.address());
            affected = ofAddress;
        } else {
            return "Stop or fix that program. A limit would also apply to other clients with its user or address.";
        }
        Predicate<CostRow> counted = affected.and(row -> Work.isWrite(row) == isWrite);
        double floodRate = busiestMember(slice, flood.list()::contains);
        double normal = Stream.concat(
                        Stream.of(busiestMember(
                                slice, counted.and(row -> !flood.list().contains(row)))),
                        // The flood may have begun in the last calm minute.
                        calm.stream()
                                .filter(other -> !isNextToTrouble(other, calm))
                                .map(other -> other.rows().where(counted).perSecond(CostRow::getCalls)))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        long rate = (long) Math.ceil(Math.max(HEADROOM * normal, FLOOD_SHARE * floodRate));
        if (rate > floodRate / 2) {
            return "Stop or fix that program. A limit above its normal rate would not slow it.";
        }
        return limit(target, isWrite, rate, existing);
    }

    private static boolean isLimitable(String user) {
        return !user.isEmpty() && !user.equals("root") && ShellCommand.isExpressible(user);
    }

    /** Returns true if each address of the user takes part in the flood. */
    private static boolean floodsEverywhere(Slice slice, Rows flood, Predicate<CostRow> ofUser) {
        Map<String, Rows> flooding = flood.groupBy(CostRow::getClient);
        flooding.values().removeIf(rows -> rows.work() < flood.work() / 10 / flooding.size());
        return flooding.keySet()
                .containsAll(
                        slice.rows().where(ofUser).groupBy(CostRow::getClient).keySet());
    }

    /** Ignores the calls of root to other services than keys, such as those of this command. */
    private boolean hasNoOtherUser(Party party) {
        return timeline.slices().stream()
                .filter(slice -> slice.startMillis() >= timeline.nowMillis() - 10 * Slice.MINUTE_MILLIS)
                .flatMap(slice -> slice.rows().list().stream())
                .filter(row -> row.getClient().equals(party.address()))
                .allMatch(row -> row.getUser().equals(party.user())
                        || !(Work.isShort(row)
                                || row.getWatches() > 0
                                || !row.getPrefix().isEmpty()));
    }

    private boolean isNextToTrouble(Slice slice, List<Slice> calm) {
        return Stream.of(-1, 1)
                .flatMap(step -> timeline.offset(slice, step).stream())
                .anyMatch(next -> calm.stream().noneMatch(other -> other.startMillis() == next.startMillis()));
    }

    /** Returns the highest rate of calls on any member, because each member applies a limit separately. */
    private static double busiestMember(Slice slice, Predicate<CostRow> test) {
        return slice.minutes().stream()
                .mapToDouble(minute -> new Rows(minute.costs().getRowsList(), minute.seconds())
                        .where(test)
                        .perSecond(CostRow::getCalls))
                .max()
                .orElseThrow();
    }

    /** Returns the command. It replaces the client's rule, so it repeats that rule's other limits and its end. */
    private String limit(LimitRule.Builder target, boolean isWrite, long rate, List<LimitRule> existing) {
        LimitRule old = existing.stream()
                .filter(rule -> rule.getUser().equals(target.getUser())
                        && rule.getClient().equals(target.getClient()))
                .findAny()
                .orElse(null);
        long seconds = LIMIT_SECONDS;
        LimitRule.Builder rule = target;
        if (old != null) {
            long oldRate = isWrite ? old.getMaxWritesPerSecond() : old.getMaxReadsPerSecond();
            // A rule without an end would be lost when its replacement ends.
            if (old.getExpiresMillis() == 0 || old.getBlock() || (oldRate > 0 && oldRate <= rate)) {
                return "quoinctl quota list";
            }
            seconds = Math.max(1, Math.ceilDiv(old.getExpiresMillis() - timeline.nowMillis(), 1000));
            rule = old.toBuilder();
        }
        if (isWrite) {
            rule.setMaxWritesPerSecond(rate);
        } else {
            rule.setMaxReadsPerSecond(rate);
        }
        return "quoinctl quota set "
                + (rule.getUser().isEmpty()
                        ? "--client=" + rule.getClient()
                        : "--client-user=" + ShellCommand.word(Raw.ofText(rule.getUser())))
                + flag("reads-per-second", rule.getMaxReadsPerSecond())
                + flag("writes-per-second", rule.getMaxWritesPerSecond())
                + flag("watches", rule.getMaxWatches())
                + flag("leases", rule.getMaxLeases())
                + " --for=" + (seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s");
    }

    private static String flag(String name, long value) {
        return value == 0 ? "" : " --" + name + "=" + value;
    }
}
