package dev.quoin.server.log;

import java.text.MessageFormat;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Routes the JDK's own logging to the node's log. Without this class, Java would search every jar for a
 * {@code LoggerFinder}.
 */
public final class PlatformLogs extends System.LoggerFinder {
    /** For {@link java.util.ServiceLoader}. */
    public PlatformLogs() {}

    @Override
    public System.Logger getLogger(String name, Module module) {
        return new Bridge(name, LoggerFactory.getLogger(name));
    }

    private record Bridge(String name, org.slf4j.Logger target) implements System.Logger {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public boolean isLoggable(Level level) {
            return level != Level.OFF && target.isEnabledForLevel(level(level));
        }

        private static org.slf4j.event.Level level(Level level) {
            return switch (level) {
                case ALL, TRACE -> org.slf4j.event.Level.TRACE;
                case DEBUG -> org.slf4j.event.Level.DEBUG;
                case INFO -> org.slf4j.event.Level.INFO;
                case WARNING -> org.slf4j.event.Level.WARN;
                case ERROR, OFF -> org.slf4j.event.Level.ERROR;
            };
        }

        @Override
        public void log(
                Level level, @Nullable ResourceBundle bundle, @Nullable String message, @Nullable Throwable thrown) {
            if (isLoggable(level)) {
                target.atLevel(level(level)).setCause(thrown).log(localized(bundle, message));
            }
        }

        @Override
        public void log(
                Level level, @Nullable ResourceBundle bundle, @Nullable String format, @Nullable Object... parameters) {
            if (isLoggable(level)) {
                String text = localized(bundle, format);
                boolean plain = parameters == null || parameters.length == 0;
                target.atLevel(level(level)).log(plain ? text : MessageFormat.format(text, parameters));
            }
        }

        private static String localized(@Nullable ResourceBundle bundle, @Nullable String text) {
            return bundle != null && text != null && bundle.containsKey(text)
                    ? bundle.getString(text)
                    : String.valueOf(text);
        }
    }
}
