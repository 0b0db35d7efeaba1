package dev.quoin.ctl.command.cost;

import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.text.GoDuration;
import dev.quoin.cli.text.GoQuote;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/** Parses and formats the times of cost reports. Times of day are in UTC, like those in the members' logs. */
public final class Times {
    /** Describes the values that {@link #parse} accepts. */
    public static final String FORMS = "\"40m ago\", a time of day in UTC such as 13:05, or RFC 3339";

    private static final String AGO = " ago";
    private static final DateTimeFormatter MINUTES =
            DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Times() {}

    /** Parses the value of {@code --at}. A time of day means its last occurrence. */
    public static Instant parse(String text, Instant now) {
        try {
            if (text.endsWith(AGO)) {
                return now.minus(GoDuration.parse(text.substring(0, text.length() - AGO.length())));
            }
            if (text.contains("T")) {
                return OffsetDateTime.parse(text).toInstant();
            }
            Instant today =
                    now.atOffset(ZoneOffset.UTC).with(LocalTime.parse(text)).toInstant();
            return today.isAfter(now) ? today.minus(Duration.ofDays(1)) : today;
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw ExitException.badArguments("invalid value " + GoQuote.quote(text) + " for --at: expected " + FORMS);
        }
    }

    public static String minute(long millis) {
        return MINUTES.format(Instant.ofEpochMilli(millis));
    }

    static String second(long millis) {
        return SECONDS.format(Instant.ofEpochMilli(millis));
    }

    public static String rfc3339(long millis) {
        return Instant.ofEpochSecond(millis / 1000).toString();
    }
}
