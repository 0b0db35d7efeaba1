package dev.quoin.ctl.command.diagnose;

import com.google.protobuf.ByteString;
import dev.quoin.cli.command.ShellCommand;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.quota.LimitRule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the commands that findings suggest. Each one is safe to run as printed. */
final class Advice {
    private static final long LIMIT_SECONDS = 900;
    private static final long RECENT_MILLIS = 15 * Slice.MINUTE_MILLIS;

    /** A limit is this multiple of the normal load, and at least this share of the flood. */
    private static final double HEADROOM = 2;

    private static final double FLOOD_SHARE = 0.05;

    /** A member reports the client of a Unix socket under another kind of name, which a rule cannot have. */
    private static final Pattern IP_ADDRESS = Pattern.compile("[\\p{XDigit}]*[:.][\\p{XDigit}:.]+");

    private static final List<ByteString> KUBERNETES_ROOTS = Stream.of(
                    "/registry/", "/kubernetes.io/", "/openshift.io/")
            .map(ByteString::copyFromUtf8)
            .toList();

    /** Every API server renews a key in this directory, whatever its root is. */
    private static final ByteString API_SERVER_LEASES = ByteString.copyFromUtf8("/masterleases/");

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
     */
    String slowDown(Slice slice, Rows flood, Baseline baseline) {
        Party party = Party.of(flood, Work::seconds);
        boolean isWrite = flood.where(Work::isWrite).work() >= flood.work() / 2;
        ToDoubleFunction<CostRow> operations = row -> Work.operations(row, isWrite);
        Predicate<CostRow> ofUser = row -> row.getUser().equals(party.user());
        Predicate<CostRow> ofAddress = row -> row.getClient().equals(party.address());
        Rows recent = recentRows();
        // An API server carries the requests of a whole Kubernetes cluster.
        if (isKubernetes(flood.mainPrefix(Work::seconds))
                || !recent.where(party.user().isEmpty() ? ofUser.and(ofAddress) : ofUser)
                        .where(row ->
                                isKubernetes(row.getPrefix()) || row.getPrefix().endsWith(API_SERVER_LEASES))
                        .isEmpty()) {
            return "If an API server sends these calls, do not limit it. Find its client in the audit log, and use "
                    + (isWrite ? "a ResourceQuota or " : "") + "API Priority and Fairness.";
        }
        List<LimitRule> existing = rules;
        if (existing == null || baseline.recent().isEmpty() || flood.sum(operations) == 0) {
            return top(slice);
        }
        LimitRule.Builder target = LimitRule.newBuilder();
        Predicate<CostRow> affected;
        // Anyone can name a user in a login, so only an address's rate slows logins.
        boolean isLogin = flood.list().getFirst().getMethod().equals(Work.LOGIN);
        if (isLogin && party.user().equals("root")) {
            return "Make that program keep its token, and give it a user of its own. No limit slows the logins of root.";
        } else if (!isLogin && isOwnName(party.user()) && floodsEverywhere(flood, recent.where(ofUser), baseline)) {
            target.setUser(party.user());
            affected = ofUser;
        } else if (IP_ADDRESS.matcher(party.address()).matches()
                && isOwnAddress(party, recent.where(ofAddress), baseline)) {
            target.setClient(party.address());
            affected = ofAddress;
        } else {
            return "Stop or fix that program. A limit would also apply to other clients with its user or address.";
        }
        Set<CostRow> flooding = Set.copyOf(flood.list());
        double floodRate = busiestMember(slice, flooding::contains, operations);
        double normal = Math.max(
                busiestMember(slice, affected.and(row -> !flooding.contains(row)), operations),
                baseline.peak(rows -> rows.where(affected).perSecond(operations)));
        // A transaction with many more operations than the rate would never pass.
        double largest = recent.where(affected).list().stream()
                .mapToDouble(row -> operations.applyAsDouble(row) / Math.max(1, row.getCalls()))
                .max()
                .orElse(1);
        long rate = Math.max(1, Math.round(Math.max(largest, Math.max(HEADROOM * normal, FLOOD_SHARE * floodRate))));
        if (rate > floodRate / 2) {
            return "Stop or fix that program. A limit above its normal rate would not slow it.";
        }
        return limit(target, isWrite, rate, existing);
    }

    /** Returns the calls of the last minutes that use keys. Those of this command are not among them. */
    private Rows recentRows() {
        return new Rows(
                timeline.slices().stream()
                        .filter(slice -> slice.startMillis() >= timeline.nowMillis() - RECENT_MILLIS)
                        .flatMap(slice -> slice.rows().list().stream())
                        .filter(row -> row.getWatches() > 0
                                || (!row.getMethod().equals(Work.LOGIN)
                                        && Work.operations(row, true) + Work.operations(row, false) > 0))
                        .toList(),
                RECENT_MILLIS / 1e3);
    }

    /** Any program may be anonymous or use root. */
    private static boolean isOwnName(String user) {
        return !user.isEmpty() && !user.equals("root") && ShellCommand.isExpressible(user);
    }

    /** Returns true if each address of a user has multiplied its load to take part in the flood. */
    private static boolean floodsEverywhere(Rows flood, Rows ofUser, Baseline baseline) {
        Map<String, Rows> flooding = flood.groupBy(CostRow::getClient);
        Map<Party, Double> usual = baseline.work(row -> new Party(row.getUser(), row.getClient()));
        double least = flood.work() / flooding.size() / 4;
        return ofUser.list().stream().allMatch(row -> {
            Rows own = flooding.get(row.getClient());
            return own != null
                    && own.work()
                            >= Math.max(least, 2 * usual.getOrDefault(new Party(row.getUser(), row.getClient()), 0.0));
        });
    }

    /** Returns true if an address has no other user, and no earlier traffic that may be another program's. */
    private static boolean isOwnAddress(Party party, Rows ofAddress, Baseline baseline) {
        return ofAddress.list().stream().allMatch(row -> row.getUser().equals(party.user()))
                && (isOwnName(party.user())
                        || baseline.work(CostRow::getClient).getOrDefault(party.address(), 0.0) == 0);
    }

    /** Returns the highest rate on any member, because each member applies a limit separately. */
    private static double busiestMember(Slice slice, Predicate<CostRow> test, ToDoubleFunction<CostRow> operations) {
        return slice.minutes().stream()
                .mapToDouble(minute -> new Rows(minute.costs().getRowsList(), minute.seconds())
                        .where(test)
                        .perSecond(operations))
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
