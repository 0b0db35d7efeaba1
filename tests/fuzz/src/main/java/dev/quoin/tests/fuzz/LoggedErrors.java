package dev.quoin.tests.fuzz;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Replaces the log output of the process, and detects bugs that the product catches and only logs. */
final class LoggedErrors extends AppenderBase<ILoggingEvent> {
    private volatile @Nullable AssertionError finding;

    private LoggedErrors() {}

    static LoggedErrors install() {
        LoggedErrors errors = new LoggedErrors();
        LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        logs.reset();
        errors.setContext(logs);
        errors.start();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.WARN);
        logs.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(errors);
        // The transports log any exception that breaks a connection at this level.
        logs.getLogger("dev.quoin.transport").setLevel(Level.DEBUG);
        return errors;
    }

    @Override
    protected void append(ILoggingEvent event) {
        Throwable cause = event.getThrowableProxy() instanceof ThrowableProxy proxy ? proxy.getThrowable() : null;
        if (event.getLevel() == Level.ERROR || cause instanceof RuntimeException || cause instanceof Error) {
            finding = new AssertionError("logged: " + event.getFormattedMessage(), cause);
        }
    }

    void clear() {
        finding = null;
    }

    void requireNone() {
        AssertionError found = finding;
        if (found != null) {
            throw found;
        }
    }
}
