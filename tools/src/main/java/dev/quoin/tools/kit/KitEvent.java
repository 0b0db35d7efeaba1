package dev.quoin.tools.kit;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** A message from a kit's JVM. It is one line of standard output, which the plugin may also write to. */
public record KitEvent(Type type, String test, String reason) {
    private static final Pattern LINE = Pattern.compile("quoin-kit-event ([A-Z_]+) (\\S*) (\\S*)$");
    private static final int MAX_REASON = 1000;

    /** The meaning of an event. */
    public enum Type {
        STARTED,
        PASSED,
        FAILED,
        NOT_CHECKED,
        /** A required kit cannot run, so the check is incomplete even if all other tests pass. */
        KIT_NOT_RUN,
        /** All tests have ended. The exit code cannot show this, because a plugin may call {@code System.exit}. */
        FINISHED
    }

    /** Returns the event in a line of output, if it has one. */
    public static Optional<KitEvent> parse(String line) {
        return LINE.matcher(line)
                .results()
                .findFirst()
                .map(match -> new KitEvent(
                        Type.valueOf(match.group(1)),
                        URLDecoder.decode(match.group(2), StandardCharsets.UTF_8),
                        URLDecoder.decode(match.group(3), StandardCharsets.UTF_8)));
    }

    String line() {
        String shown = reason.length() > MAX_REASON ? reason.substring(0, MAX_REASON) + " ..." : reason;
        return "quoin-kit-event " + type + " " + URLEncoder.encode(test, StandardCharsets.UTF_8) + " "
                + URLEncoder.encode(shown, StandardCharsets.UTF_8);
    }
}
