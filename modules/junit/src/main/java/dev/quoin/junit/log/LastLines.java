package dev.quoin.junit.log;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.LoggerFactory;

/** A bounded buffer of the most recent lines that nodes have logged. This class is thread-safe. */
public final class LastLines {
    /** The common prefix of the names of a node's loggers. */
    static final String LOGGERS = "dev.quoin";

    private static final int MOST = 300;

    private static final LastLines ALL = new LastLines();

    private final Deque<String> lines = new ArrayDeque<>();

    private LastLines() {}

    /**
     * Returns the process-wide buffer, and starts capturing on the first call. Only Logback and
     * {@code java.util.logging} are supported. Lines that the logging configuration filters out are not captured.
     */
    public static LastLines ofThisProcess() {
        Listening.begin();
        return ALL;
    }

    /** Installs the capture once per process, through class initialization. */
    private static final class Listening {
        static {
            // Compare class names, because LogbackLines must not be loaded if Logback is absent.
            switch (LoggerFactory.getILoggerFactory().getClass().getName()) {
                case "ch.qos.logback.classic.LoggerContext" -> LogbackLines.listen(ALL);
                case "org.slf4j.jul.JDK14LoggerFactory" -> JulLines.listen(ALL);
                default -> ALL.add("(log capture is not supported for this logging library)");
            }
        }

        static void begin() {}
    }

    synchronized void add(String line) {
        if (lines.size() == MOST) {
            lines.removeFirst();
        }
        lines.addLast(line);
    }

    /** Returns the buffered lines, oldest first. */
    public synchronized String text() {
        return String.join("\n", lines);
    }
}
