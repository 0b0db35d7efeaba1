package dev.quoin.junit.log;

import org.slf4j.LoggerFactory;

/** Keeps the members' loggers at debug level until all instances are closed. This class is thread-safe. */
public final class DebugLogging implements AutoCloseable {
    private static int open;
    private static Runnable restoreLevel = () -> {};

    private DebugLogging() {}

    /** Enables debug logging. Close the result exactly once. */
    public static synchronized DebugLogging enable() {
        if (open++ == 0) {
            restoreLevel = switch (LastLines.library()) {
                case LastLines.LOGBACK -> LogbackLines.enableDebug();
                case LastLines.JUL -> JulLines.enableDebug();
                default -> {
                    LoggerFactory.getLogger(DebugLogging.class)
                            .warn(
                                    "withDebug cannot configure this logging library: set the logger {} to debug level",
                                    LastLines.LOGGERS);
                    yield () -> {};
                }
            };
        }
        return new DebugLogging();
    }

    @Override
    public void close() {
        release();
    }

    private static synchronized void release() {
        if (--open == 0) {
            restoreLevel.run();
        }
    }
}
