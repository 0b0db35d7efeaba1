package dev.quoin.server.debug;

import dev.quoin.api.host.Agent;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a Java Flight Recorder profile. Only one recording runs at a time, limited in duration and size. */
final class RecordingPage implements PageHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RecordingPage.class);
    private static final int DEFAULT_SECONDS = 10;
    private static final int MAX_SECONDS = 60;
    private static final long MAX_BYTES = 32 << 20;

    /** The events that hold variables, properties or the command lines of this process or of others. */
    private static final List<String> WITH_SECRETS = List.of(
            "jdk.InitialEnvironmentVariable",
            "jdk.InitialSystemProperty",
            "jdk.InitialSecurityProperty",
            "jdk.SecurityPropertyModification",
            "jdk.JVMInformation",
            "jdk.StringFlag",
            "jdk.JavaAgent",
            "jdk.NativeAgent",
            "jdk.SystemProcess",
            "jdk.ProcessStart");

    private final Agent agent;
    private final AtomicBoolean underWay = new AtomicBoolean();

    RecordingPage(Agent agent) {
        this.agent = agent;
    }

    @Override
    public void serve(PageRequest request, Consumer<Page> response) {
        int seconds = seconds(request.first("seconds"));
        if (!request.method().equals("GET")) {
            response.accept(Page.onlyAllowed("GET"));
        } else if (seconds < 1) {
            response.accept(Page.error(400, "seconds must be a whole number from 1 to " + MAX_SECONDS));
        } else if (!underWay.compareAndSet(false, true)) {
            response.accept(Page.error(503, "a recording is already in progress"));
        } else if (!agent.offer(() -> record(seconds, response))) {
            underWay.set(false);
            response.accept(Page.error(503, "too many pending requests for this endpoint"));
        }
    }

    /** Returns the requested duration, or a value below 1 if it is invalid. */
    private static int seconds(String text) {
        if (text.isEmpty()) {
            return DEFAULT_SECONDS;
        }
        try {
            int seconds = Integer.parseInt(text);
            return seconds > MAX_SECONDS ? 0 : seconds;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    // The recording is closed by the scheduled task that stops it.
    @SuppressWarnings("resource")
    private void record(int seconds, Consumer<Page> response) {
        try {
            Recording recording = new Recording(Configuration.getConfiguration("profile"));
            WITH_SECRETS.forEach(recording::disable);
            recording.setMaxSize(MAX_BYTES);
            recording.start();
            agent.schedule(TimeUnit.SECONDS.toNanos(seconds), () -> response.accept(end(recording)));
        } catch (IOException | ParseException | RuntimeException e) {
            underWay.set(false);
            response.accept(failed(e));
        }
    }

    private Page end(Recording recording) {
        try (recording) {
            recording.stop();
            Path file = Files.createTempFile("quoin", ".jfr");
            try {
                recording.dump(file);
                return new Page(
                        200,
                        "application/octet-stream",
                        Map.of("Content-Disposition", "attachment; filename=\"quoin.jfr\""),
                        Files.readAllBytes(file));
            } finally {
                Files.delete(file);
            }
        } catch (IOException | RuntimeException e) {
            return failed(e);
        } finally {
            underWay.set(false);
        }
    }

    private static Page failed(Exception cause) {
        LOG.warn("a recording failed", cause);
        return Page.error(500, "the recording failed: " + cause.getMessage());
    }
}
