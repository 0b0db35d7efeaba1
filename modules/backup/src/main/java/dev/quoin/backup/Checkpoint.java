package dev.quoin.backup;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The position of a base or a hash in its timeline. The object's name holds all of it.
 *
 * @param point the state that was copied or hashed
 * @param segment the first segment that can hold later commands
 * @param previousId the {@link Segment#previousId} of that segment
 */
public record Checkpoint(Point point, long segment, long previousId) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern NAME =
            Pattern.compile("([0-9T.]{19}Z)-r([0-9]{1,19})-i([0-9]{1,19})-s([0-9]{1,12})-([0-9a-f]{16})\\.gz");

    /** Returns the object's name within its directory. */
    public String fileName() {
        return TIME.format(Instant.ofEpochMilli(point.time())) + "-r" + point.revision() + "-i" + point.index() + "-s"
                + segment + "-" + HexFormat.of().toHexDigits(previousId) + ".gz";
    }

    /** Parses a file name. Returns empty for the name of any other file. */
    public static Optional<Checkpoint> parse(String fileName) {
        Matcher name = NAME.matcher(fileName);
        if (!name.matches()) {
            return Optional.empty();
        }
        try {
            long time = TIME.parse(name.group(1), Instant::from).toEpochMilli();
            return Optional.of(new Checkpoint(
                    new Point(Long.parseLong(name.group(3)), Long.parseLong(name.group(2)), time),
                    Long.parseLong(name.group(4)),
                    HexFormat.fromHexDigitsToLong(name.group(5))));
        } catch (DateTimeParseException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
