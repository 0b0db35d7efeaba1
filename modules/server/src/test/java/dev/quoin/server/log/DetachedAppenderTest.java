package dev.quoin.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.host.ThreadHost;
import dev.quoin.server.metrics.PrometheusMeters;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

class DetachedAppenderTest {
    private static final int LINES = 5000;

    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private final BlockingQueue<ILoggingEvent> written = new LinkedBlockingQueue<>();
    private final LoggerContext context = new LoggerContext();

    @Test
    @Timeout(60)
    void blockedOutputDoesNotBlockCallersAndReportsDroppedLines() throws InterruptedException {
        DetachedAppender appender = startBlockedAppender();
        Logger logger = context.getLogger("test");
        logger.addAppender(appender);

        for (int i = 0; i < LINES; i++) {
            logger.info("line");
        }
        unblocked.complete(null);

        long kept = 0;
        ILoggingEvent event = written.take();
        for (; event.getMessage().equals("line"); event = written.take()) {
            kept++;
        }
        assertThat(event.getMessage()).startsWith("dropped log lines");
        assertThat(event.getKeyValuePairs().getFirst().value).isEqualTo(LINES - kept);
        appender.stop();
    }

    @Test
    @Timeout(60)
    void slowOutputGetsFatalErrorBeforeHalt() throws InterruptedException {
        DetachedAppender appender = startBlockedAppender();
        Logger logger = (Logger) LoggerFactory.getLogger(ThreadHost.class);
        logger.addAppender(appender);
        try {
            logger.error("overdue line");
            CompletableFuture<List<ILoggingEvent>> atHalt = new CompletableFuture<>();
            ThreadHost host = new ThreadHost(
                    new PrometheusMeters(false), new FileDisk(), _ -> atHalt.complete(List.copyOf(written)));
            Thread failing = Thread.ofPlatform()
                    .uncaughtExceptionHandler((_, _) -> {})
                    .start(() -> host.fatal("damaged file", null));
            while (failing.isAlive() && failing.getState() != Thread.State.TIMED_WAITING) {
                failing.join(1);
            }
            unblocked.complete(null);

            assertThat(atHalt.join())
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .containsExactly("overdue line", "exiting after a fatal error: damaged file");
        } finally {
            logger.detachAppender(appender);
            appender.stop();
        }
    }

    private DetachedAppender startBlockedAppender() {
        AppenderBase<ILoggingEvent> output = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                unblocked.join();
                written.add(event);
            }
        };
        output.start();
        context.setMDCAdapter(new LogbackMDCAdapter());
        DetachedAppender appender = new DetachedAppender(context, output);
        appender.start();
        return appender;
    }
}
