package dev.quoin.junit.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** Captures log lines from Logback. */
final class LogbackLines extends AppenderBase<ILoggingEvent> {
    private final LastLines lines;

    private LogbackLines(LastLines lines) {
        this.lines = lines;
    }

    static void listen(LastLines lines) {
        Logger logger = (Logger) LoggerFactory.getLogger(LastLines.LOGGERS);
        LogbackLines appender = new LogbackLines(lines);
        appender.setContext(logger.getLoggerContext());
        appender.setName("quoin-last-lines");
        appender.start();
        logger.addAppender(appender);
    }

    /** Enables debug logging, and returns a task that restores the previous level. */
    static Runnable enableDebug() {
        Logger logger = (Logger) LoggerFactory.getLogger(LastLines.LOGGERS);
        Level previous = logger.getLevel();
        logger.setLevel(Level.DEBUG);
        return () -> logger.setLevel(previous);
    }

    @Override
    protected void append(ILoggingEvent event) {
        String fields = event.getKeyValuePairs() == null
                ? ""
                : event.getKeyValuePairs().stream()
                        .map(pair -> " " + pair.key + "=" + pair.value)
                        .collect(Collectors.joining());
        IThrowableProxy thrown = event.getThrowableProxy();
        lines.add(event.getInstant() + " " + event.getLevel() + " [" + event.getThreadName() + "] "
                + event.getFormattedMessage() + fields
                + (thrown == null ? "" : ": " + thrown.getClassName() + ": " + thrown.getMessage()));
    }
}
