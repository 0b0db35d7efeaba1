package dev.quoin.ctl.command.cost;

import dev.quoin.cli.text.HumanBytes;
import dev.quoin.protocol.cost.CostRow;
import java.util.Locale;

/** The columns of {@code top --by}. */
public enum Column {
    CALLS("CALLS/S", "calls_per_second", 100),
    ERRORS("ERRORS/S", "errors_per_second", 100),
    /** The seconds that calls have taken per second. It does not rank a row, because victims wait too. */
    TIME("TIME/S", "seconds_per_second", Double.POSITIVE_INFINITY),
    KEYS("KEYS/S", "examined_keys_per_second", 2000),
    RECEIVED("RECEIVED/S", "request_bytes_per_second", 50_000),
    SENT("SENT/S", "response_bytes_per_second", 1_000_000),
    DELETED("DELETED/S", "deleted_keys_per_second", 20),
    WATCHES("WATCHES", "watches", 1000),
    LEASES("LEASES", "leases", 1000);

    final String title;
    final String jsonName;
    /** Shares are taken of at least this total, so that the only lease of a cluster does not rank first. */
    final double notableTotal;

    Column(String title, String jsonName, double notableTotal) {
        this.title = title;
        this.jsonName = jsonName;
        this.notableTotal = notableTotal;
    }

    /** Returns the name for {@code --sort}. */
    public String flagValue() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns true if the column counts open things instead of events. */
    boolean isGauge() {
        return this == WATCHES || this == LEASES;
    }

    double of(CostRow row) {
        return switch (this) {
            case CALLS -> (double) row.getCalls();
            case ERRORS -> (double) row.getErrors();
            case TIME -> row.getTimeNanos() / 1e9;
            case KEYS -> (double) row.getExaminedKeys();
            case RECEIVED -> (double) row.getRequestBytes();
            case SENT -> (double) row.getResponseBytes();
            case DELETED -> (double) row.getDeletedKeys();
            case WATCHES -> (double) row.getWatches();
            case LEASES -> (double) row.getLeases();
        };
    }

    String format(double value) {
        return switch (this) {
            case TIME -> Display.millis(Math.rint(value * 1e4) / 10);
            case RECEIVED, SENT -> HumanBytes.format(Math.round(value));
            default -> Display.number(value);
        };
    }
}
