package dev.quoin.server.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.RollingPolicyBase;
import ch.qos.logback.core.rolling.RolloverFailure;
import ch.qos.logback.core.rolling.TriggeringPolicyBase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/** Rotates a log file when it is full. */
final class Rotation extends RollingPolicyBase {
    private final RotatedFiles rotatedFiles;

    private Rotation(RotatedFiles rotatedFiles) {
        this.rotatedFiles = rotatedFiles;
    }

    /** Returns a rotating appender. The caller sets its file and encoder. */
    static RollingFileAppender<ILoggingEvent> appender(Context context, Path file, RotationOptions options) {
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setContext(context);
        Rotation rotation = new Rotation(new RotatedFiles(file, options));
        rotation.setContext(context);
        rotation.setParent(appender);
        rotation.start();
        appender.setRollingPolicy(rotation);
        TriggeringPolicyBase<ILoggingEvent> full = new TriggeringPolicyBase<>() {
            @Override
            public boolean isTriggeringEvent(File active, ILoggingEvent event) {
                return active.length() >= options.maxBytes();
            }
        };
        full.setContext(context);
        full.start();
        appender.setTriggeringPolicy(full);
        return appender;
    }

    @Override
    public void rollover() throws RolloverFailure {
        try {
            rotatedFiles.add();
        } catch (IOException e) {
            throw new RolloverFailure("cannot rotate the log file", e);
        }
        rotatedFiles.cleanUpAsync(error -> addWarn("failed to clean up rotated log files", error));
    }

    @Override
    public String getActiveFileName() {
        return getParentsRawFileProperty();
    }
}
