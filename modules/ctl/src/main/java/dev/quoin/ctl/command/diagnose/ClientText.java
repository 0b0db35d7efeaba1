package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import com.google.protobuf.ByteString;
import dev.quoin.cli.command.ShellCommand;
import dev.quoin.cli.text.HumanBytes;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.cost.Times;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.cost.CostRow;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes one load of one client. */
final class ClientText {
    /** A prefix or an address is named if it has this share of the client's load. */
    private static final double MAIN_SHARE = 0.7;

    private final Timeline timeline;
    private final Load load;
    private final List<Activity> minutes;
    private final Activity peak;
    private final String user;
    /** Empty if the load comes from several addresses. */
    private final String address;
    /** Empty if the load has no key, or is spread over the store. */
    private final ByteString prefix;

    ClientText(Timeline timeline, Load load, List<Activity> minutes, Activity peak) {
        this.timeline = timeline;
        this.load = load;
        this.minutes = minutes;
        this.peak = peak;
        user = peak.rows().getFirst().getUser();
        Map.Entry<String, Double> client = heaviest(CostRow::getClient);
        address = client.getValue() < MAIN_SHARE * total() || client.getKey().equals(Display.OTHERS)
                ? ""
                : client.getKey();
        prefix = mainPrefix();
    }

    private double total() {
        return peak.rows().stream().mapToDouble(load::amount).sum();
    }

    private Map.Entry<String, Double> heaviest(Function<CostRow, String> column) {
        return peak.rows().stream()
                .collect(Collectors.groupingBy(column, TreeMap::new, Collectors.summingDouble(load::amount)))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow();
    }

    /** Returns the longest prefix that has most of the load. */
    private ByteString mainPrefix() {
        Map<String, Double> below = new HashMap<>();
        for (CostRow row : peak.rows()) {
            String raw = Bytes.raw(row.getPrefix());
            for (int slash = raw.indexOf('/', 1); slash >= 0; slash = raw.indexOf('/', slash + 1)) {
                below.merge(raw.substring(0, slash + 1), load.amount(row), Double::sum);
            }
        }
        double needed = MAIN_SHARE * total();
        return Bytes.of(below.entrySet().stream()
                .filter(candidate -> candidate.getValue() >= needed)
                .map(Map.Entry::getKey)
                .max(Comparator.comparingInt(String::length))
                .orElse(""));
    }

    Finding finding(boolean isSteady) {
        Map<String, String> subject = new LinkedHashMap<>();
        subject.put("user", user);
        subject.put("client", address);
        subject.put("prefix", prefix.toStringUtf8());
        subject.values().removeIf(String::isEmpty);
        return new Finding(
                load.kind,
                subject,
                minutes.stream().map(minute -> minute.slice().startMillis()).toList(),
                peak.slice().startMillis(),
                isSteady,
                summary(),
                evidence(),
                isSteady ? top() : next());
    }

    private String who() {
        String from = address.isEmpty() ? "several addresses" : Display.text(address);
        return user.isEmpty()
                ? "a client without a user name at " + from
                : "user " + Display.text(user) + " at " + from;
    }

    private String summary() {
        String under = prefix.isEmpty() ? "" : " under " + Display.text(prefix);
        String by = " by " + who() + ".";
        return switch (load) {
            case LISTS -> "Expensive reads" + under + by;
            case WRITES -> "A flood of writes" + under + by;
            case GROWTH -> "The store is being filled" + under + by;
            case DELETION ->
                "A mass deletion of "
                        + number(minutes.stream().mapToDouble(Activity::amount).sum()) + " keys" + under + by;
            case WATCHES -> "Many watches" + under + " held" + by + " They may have leaked.";
            case LEASES -> "Many leases held" + by + " They may have leaked.";
            case CALLS -> "A flood of " + method() + " calls" + under + by;
            case LOGINS -> "A flood of logins" + by;
            case ERRORS -> "Many failing " + method() + " calls" + under + by;
            case EVENTS -> "Heavy watch traffic" + under + " to " + who() + ".";
        };
    }

    private String method() {
        return Display.text(heaviest(CostRow::getMethod).getKey());
    }

    /** Returns the part of the peak under the named prefix, so that other calls do not dilute an average per call. */
    private Activity peakUnderPrefix() {
        List<CostRow> rows = peak.rows().stream()
                .filter(row -> row.getPrefix().startsWith(prefix))
                .toList();
        double part = rows.stream().mapToDouble(load::amount).sum() / total();
        return new Activity(peak.slice(), rows, part * peak.amount(), part * peak.share());
    }

    private String evidence() {
        return evidence(load == Load.GROWTH || load == Load.LISTS ? peakUnderPrefix() : peak);
    }

    private String evidence(Activity peak) {
        String calls = number(peak.perSecond(CostRow::getCalls)) + " " + method() + " calls/s";
        String sent = bytes(peak.perSecond(CostRow::getResponseBytes)) + "/s";
        String facts = switch (load) {
            case LISTS ->
                calls + " examined " + number(Math.rint(peak.perCall(CostRow::getExaminedKeys)))
                        + " keys each, and returned " + sent;
            case WRITES -> calls + " wrote " + bytes(peak.perSecond(CostRow::getWrittenBytes)) + "/s";
            case GROWTH ->
                calls + " of " + bytes(peak.perCall(CostRow::getWrittenBytes)) + " each wrote " + bytes(peak.amount())
                        + "/s";
            case DELETION ->
                "it used " + method() + " to delete " + number(peak.amount()) + " keys, beginning at revision "
                        + deleteRevision(List.of(peak));
            case WATCHES -> "it held " + number(peak.amount()) + " watches";
            case LEASES -> "it held " + number(peak.amount()) + " leases";
            case CALLS, LOGINS -> "it made " + calls;
            case ERRORS -> number(peak.amount()) + " of its calls failed per second";
            case EVENTS -> "its watches received " + sent;
        };
        String text = "At " + Times.minute(peak.slice().startMillis()) + ", " + facts + ". That is "
                + Math.round(100 * peak.share()) + "% of the cluster's total.";
        if (load.isGauge() && minutes.getFirst().amount() < peak.amount()) {
            text += " It held " + number(minutes.getFirst().amount()) + " at "
                    + Times.minute(minutes.getFirst().slice().startMillis()) + ".";
        }
        boolean changesStore = load == Load.WRITES || load == Load.GROWTH || load == Load.DELETION;
        return changesStore
                ? text
                        + StoreRules.change(
                                timeline,
                                minutes.getFirst().slice(),
                                minutes.getLast().slice())
                : text;
    }

    private static String bytes(double bytes) {
        return HumanBytes.format(Math.round(bytes));
    }

    private static long deleteRevision(List<Activity> activities) {
        return activities.stream()
                .flatMap(activity -> activity.rows().stream())
                .mapToLong(CostRow::getDeleteRevision)
                .min()
                .orElseThrow();
    }

    private String next() {
        boolean hasEnded = minutes.getLast().slice().startMillis() < timeline.presentMillis();
        return switch (load) {
            case DELETION ->
                onPrefix("revert", " --to-revision=" + (deleteRevision(minutes) - 1) + " --only-deleted --dry-run");
            case GROWTH -> onPrefix("du", "");
            case LISTS -> limit(hasEnded, "--reads-per-second=" + reducedRate());
            case WRITES -> limit(hasEnded, "--writes-per-second=" + reducedRate());
            case WATCHES -> limit(hasEnded, "--watches=" + (long) load.floor);
            case LEASES -> limit(hasEnded, "--leases=" + (long) load.floor);
            case CALLS, LOGINS, ERRORS, EVENTS -> top();
        };
    }

    /** Returns a command for the prefix. The prefix comes first if it can, so that the operator can append flags. */
    private String onPrefix(String command, String flags) {
        String raw = Bytes.raw(prefix);
        if (!ShellCommand.isExpressible(raw)) {
            return top();
        }
        String word = ShellCommand.word(raw);
        return "quoinctl " + command + (raw.startsWith("-") ? flags + " -- " + word : " " + word + flags);
    }

    /** Returns 10% of the client's rate. */
    private long reducedRate() {
        return Math.max(1, Math.round(peak.perSecond(CostRow::getCalls) / 10));
    }

    private String limit(boolean hasEnded, String flag) {
        // A limit on a user would also hit that user's other clients, and root must stay usable.
        boolean isOwnUser = !user.isEmpty()
                && !user.equals("root")
                && ShellCommand.isExpressible(user)
                && (address.isEmpty() || hasOneValue(CostRow::getUser, user, CostRow::getClient));
        boolean isOwnAddress = !address.isEmpty() && hasOneValue(CostRow::getClient, address, CostRow::getUser);
        if (hasEnded || (!isOwnUser && !isOwnAddress)) {
            return top();
        }
        String target = isOwnUser ? "--client-user=" + shellWord(user) : "--client=" + shellWord(address);
        return "quoinctl quota set " + target + " " + flag;
    }

    /** Returns true if the cluster's rows with a value in one column agree in another, ignoring empty names. */
    private boolean hasOneValue(Function<CostRow, String> column, String value, Function<CostRow, String> other) {
        return peak.slice().rows().stream()
                        .filter(row -> column.apply(row).equals(value))
                        .map(other)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .count()
                <= 1;
    }

    private static String shellWord(String name) {
        return ShellCommand.word(Raw.ofText(name));
    }

    private String top() {
        return "quoinctl top --by=all --at=" + Times.minute(peak.slice().startMillis());
    }
}
