package dev.quoin.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.slf4j.helpers.BasicMarkerFactory;

/** Configures logging in code, because parsing an XML file would take longer than the rest of the setup. */
public final class Logging {
    /** Marks the error that ends the process. */
    public static final Marker FATAL = new BasicMarkerFactory().getMarker("FATAL");

    /** Libraries whose info messages are only useful for debugging. */
    private static final List<String> VERBOSE_LIBRARIES =
            List.of("io.netty", "io.grpc", "org.apache.kafka", "software.amazon");

    private static final String FILE_URL = "file://";
    private static final Set<String> STREAMS = Set.of("default", "stderr", "stdout");

    private Logging() {}

    /**
     * Starts logging. Earlier messages are dropped.
     *
     * @throws ConfigException if the outputs conflict or cannot be opened
     */
    public static void start(ConfigValues values) {
        List<String> outputs = outputs(values);
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(level(values.text("log-level")));
        if (!root.getLevel().equals(Level.DEBUG)) {
            VERBOSE_LIBRARIES.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
        }
        RotationOptions rotation = rotation(values, outputs);
        for (String output : outputs.isEmpty() ? List.of("default") : outputs) {
            DetachedAppender appender =
                    new DetachedAppender(context, appender(context, output, values.text("log-format"), rotation));
            appender.start();
            root.addAppender(appender);
        }
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
    }

    /**
     * Validates the outputs without opening them.
     *
     * @throws ConfigException if they conflict
     */
    public static void check(ConfigValues values) {
        rotation(values, outputs(values));
    }

    private static List<String> outputs(ConfigValues values) {
        List<String> outputs = values.list("log-outputs").stream()
                // systemd sends standard error to the journal.
                .map(output -> output.equals("systemd/journal") ? "stderr" : output)
                .map(output -> output.startsWith(FILE_URL + "/") ? output.substring(FILE_URL.length()) : output)
                .distinct()
                .toList();
        if (outputs.size() > 1 && outputs.contains("default")) {
            throw new ConfigException("multi logoutput for \"default\" is not supported yet");
        }
        return outputs;
    }

    private static Level level(String name) {
        return switch (name) {
            case "debug" -> Level.DEBUG;
            case "info" -> Level.INFO;
            case "warn" -> Level.WARN;
            default -> Level.ERROR;
        };
    }

    private static @Nullable RotationOptions rotation(ConfigValues values, List<String> outputs) {
        if (!values.flag("enable-log-rotation")) {
            return null;
        }
        long files =
                outputs.stream().filter(output -> !STREAMS.contains(output)).count();
        if (files > 1 || files == 0 && outputs.size() <= 1) {
            throw new ConfigException(
                    "--log-outputs requires a single file path when --log-rotate-config-json is defined");
        }
        return RotationOptions.parse("--log-rotation-config-json", values.text("log-rotation-config-json"));
    }

    private static Appender<ILoggingEvent> appender(
            LoggerContext context, String output, String format, @Nullable RotationOptions rotation) {
        Encoder<ILoggingEvent> encoder = format.equals("console") ? new ConsoleLineEncoder() : new JsonLineEncoder();
        encoder.setContext(context);
        OutputStreamAppender<ILoggingEvent> appender = switch (output) {
            case "default", "stderr" -> stream(FileDescriptor.err);
            case "stdout" -> stream(FileDescriptor.out);
            default -> file(context, output, rotation);
        };
        appender.setContext(context);
        appender.setName(output);
        appender.setEncoder(encoder);
        encoder.start();
        appender.start();
        return appender;
    }

    private static OutputStreamAppender<ILoggingEvent> stream(FileDescriptor target) {
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setOutputStream(new FileOutputStream(target));
        return appender;
    }

    private static OutputStreamAppender<ILoggingEvent> file(
            LoggerContext context, String path, @Nullable RotationOptions rotation) {
        try {
            // As in etcd, only a rotated file's directory is created.
            Path directory = Path.of(path).getParent();
            if (rotation != null && directory != null && !Files.exists(directory)) {
                Files.createDirectories(directory);
            }
            Files.newOutputStream(Path.of(path), StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                    .close();
        } catch (IOException e) {
            throw new ConfigException("--log-outputs: cannot write to " + path + " ("
                    + e.getClass().getSimpleName() + ")");
        }
        FileAppender<ILoggingEvent> appender =
                rotation == null ? new FileAppender<>() : Rotation.appender(context, Path.of(path), rotation);
        appender.setFile(path);
        appender.setAppend(true);
        return appender;
    }
}
