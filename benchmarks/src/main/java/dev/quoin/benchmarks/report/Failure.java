package dev.quoin.benchmarks.report;

/** A server's failure that no phase records. It has no message, because a message can contain a user's key. */
public record Failure(String server, Stage stage) {
    /** The part of the run that failed. */
    public enum Stage {
        WARM_UP,
        RESTART,
        /** The restore, the start or a measurement, after which the run continued without the server. */
        RUN
    }

    String text() {
        return switch (stage) {
            case WARM_UP -> server + " failed requests in the warm-up, so it may store less than the others";
            case RESTART -> server + " failed to restart";
            case RUN -> server + " failed and was dropped from the run, so its figures are incomplete";
        };
    }
}
