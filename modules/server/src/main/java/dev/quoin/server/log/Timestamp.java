package dev.quoin.server.log;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.TimeZone;

/**
 * Formats times as etcd does: local time with microseconds, and {@code Z} for UTC. This class formats by hand, because
 * using {@code DateTimeFormatter} would add 10% to startup time. It uses {@code TimeZone}, because {@code ZoneId} would
 * search every jar for zone providers.
 */
final class Timestamp {
    private static final TimeZone ZONE = TimeZone.getDefault();

    private Timestamp() {}

    static void append(StringBuilder out, Instant instant) {
        int seconds = ZONE.getOffset(instant.toEpochMilli()) / 1_000;
        LocalDateTime time =
                LocalDateTime.ofEpochSecond(instant.getEpochSecond() + seconds, instant.getNano(), ZoneOffset.UTC);
        digits(out, time.getYear(), 4).append('-');
        digits(out, time.getMonthValue(), 2).append('-');
        digits(out, time.getDayOfMonth(), 2).append('T');
        digits(out, time.getHour(), 2).append(':');
        digits(out, time.getMinute(), 2).append(':');
        digits(out, time.getSecond(), 2).append('.');
        digits(out, time.getNano() / 1_000, 6);
        int offset = seconds / 60;
        if (offset == 0) {
            out.append('Z');
            return;
        }
        out.append(offset < 0 ? '-' : '+');
        digits(out, Math.abs(offset) / 60, 2);
        digits(out, Math.abs(offset) % 60, 2);
    }

    private static StringBuilder digits(StringBuilder out, int number, int count) {
        for (int scale = (int) Math.pow(10, count - 1.0); scale > 0; scale /= 10) {
            out.append((char) ('0' + number / scale % 10));
        }
        return out;
    }
}
