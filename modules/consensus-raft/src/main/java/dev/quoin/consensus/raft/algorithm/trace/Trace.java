package dev.quoin.consensus.raft.algorithm.trace;

import dev.quoin.consensus.raft.algorithm.trace.Tracer.Level;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats log lines for a {@link Tracer}, skipping disabled levels. */
public final class Trace {
    private final Tracer tracer;

    public Trace(Tracer tracer) {
        this.tracer = tracer;
    }

    /** Logs a diagnostic detail. */
    public void debug(String format, @Nullable Object... values) {
        line(Level.DEBUG, format, values);
    }

    /** Logs a state change. */
    public void info(String format, @Nullable Object... values) {
        line(Level.INFO, format, values);
    }

    /** Logs an unusual event. */
    public void warn(String format, @Nullable Object... values) {
        line(Level.WARN, format, values);
    }

    /** Logs a refused operation. */
    public void error(String format, @Nullable Object... values) {
        line(Level.ERROR, format, values);
    }

    /** Logs an unrecoverable error and returns the exception for the caller to throw. */
    public InvariantViolation fatal(String format, @Nullable Object... values) {
        line(Level.FATAL, format, values);
        return new InvariantViolation(format(format, values));
    }

    private void line(Level level, String format, @Nullable Object... values) {
        if (tracer.enabled(level)) {
            tracer.trace(level, format(format, values));
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // The module does not depend on Error Prone's annotations.
    private static String format(String format, @Nullable Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
