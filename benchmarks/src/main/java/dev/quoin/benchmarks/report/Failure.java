package dev.quoin.benchmarks.report;

/** A server's failure outside the measured phases. It has no message, because a message can contain a user's key. */
public record Failure(String server, Stage stage) {
    /** The part of the run that failed. */
    public enum Stage {
        WARM_UP,
        RESTART
    }

    String text() {
        return switch (stage) {
            case WARM_UP -> server + " failed requests in the warm-up, so it may store less than the others";
            case RESTART -> server + " failed to restart";
        };
    }
}
