package dev.quoin.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class DetachedAppenderTest {
    private static final int LINES = 5000;

    @Test
    @Timeout(60)
    void blockedOutputDoesNotBlockCallersAndReportsDroppedLines() throws InterruptedException {
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        BlockingQueue<ILoggingEvent> written = new LinkedBlockingQueue<>();
        AppenderBase<ILoggingEvent> output = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                unblocked.join();
                written.add(event);
            }
        };
        output.start();
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        DetachedAppender appender = new DetachedAppender(context, output);
        appender.start();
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
}
