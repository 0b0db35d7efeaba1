package dev.quoin.server.utl;

import dev.quoin.backup.restore.Target;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.command.Salvage;
import dev.quoin.cli.text.GoDuration;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.tool.ToolArguments;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The flags that select a point in an archive. */
final class TargetFlags {
    static final String SKIP_HASH_CHECK = "skip-hash-check";
    static final Flag HASH_CHECK =
            Flag.bool(SKIP_HASH_CHECK, "does not compare the state with the hash that the cluster recorded");

    private static final String TIME = "to-time";
    private static final String REVISION = "to-revision";
    private static final String INDEX = "to-index";
    private static final String AGO = " ago";

    /** Matches RFC 3339, and the variants that the member's log, {@code date} and journalctl print. */
    private static final Pattern TIMESTAMP = Pattern.compile("([0-9-]+)[Tt ]([0-9:.,]+) ?(?:[Zz]|UTC|([+-][0-9:]+))");

    private TargetFlags() {}

    static Flag[] flags() {
        return new Flag[] {
            Flag.string(
                    TIME, "", "a time in RFC 3339, or a duration such as \"10m ago\"; the default is the latest point"),
            Flag.number(REVISION, 0, "the revision to restore"),
            Flag.number(INDEX, 0, "the log index to restore, which identifies a point exactly"),
            HASH_CHECK,
            Salvage.FLAG
        };
    }

    /** Returns true if the point depends on when the tool runs. */
    static boolean isRelative(ToolArguments given) {
        return given.text(TIME).endsWith(AGO);
    }

    static Target read(ToolArguments given) {
        List<String> flags = Stream.of(TIME, REVISION, INDEX)
                .filter(given.read().flags()::isGiven)
                .toList();
        if (flags.size() > 1) {
            throw new UsageException("--" + flags.get(0) + " and --" + flags.get(1) + " are mutually exclusive");
        }
        if (flags.isEmpty()) {
            return Target.LATEST;
        }
        return switch (flags.getFirst()) {
            case TIME -> new Target(Target.Kind.TIME, time(given.text(TIME)));
            case REVISION -> new Target(Target.Kind.REVISION, given.number(REVISION));
            default -> new Target(Target.Kind.INDEX, given.number(INDEX));
        };
    }

    /** Returns the milliseconds since the epoch. */
    static long time(String text) {
        return time(text, TIME);
    }

    /** Like {@link #time(String)}, for another flag. */
    static long time(String text, String flag) {
        try {
            return (text.endsWith(AGO) ? relative(text) : absolute(text)).toEpochMilli();
        } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
            throw new UsageException("invalid value \"" + text + "\" for --" + flag
                    + ": expected a time with a zone, such as 2026-01-31T12:00:00Z, or \"10m ago\"");
        }
    }

    private static Instant relative(String text) {
        Duration age = GoDuration.parse(text.substring(0, text.length() - AGO.length()));
        if (age.isNegative()) {
            throw new IllegalArgumentException(text);
        }
        return Instant.now().minus(age);
    }

    private static Instant absolute(String text) {
        Matcher parts = TIMESTAMP.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(text);
        }
        ZoneOffset offset = parts.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(3));
        return LocalDateTime.parse(parts.group(1) + "T" + parts.group(2).replace(',', '.'))
                .toInstant(offset);
    }
}
