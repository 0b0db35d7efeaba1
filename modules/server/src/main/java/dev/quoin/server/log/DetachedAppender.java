package dev.quoin.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import dev.quoin.server.host.ThreadHost;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;

/**
 * Writes to one output on a thread of its own, so that a hung volume or a full pipe cannot stop the raft thread or an
 * event loop.
 *
 * <p>A caller waits until its line is written, so that a crash loses no line. If that wait times out, the output is
 * considered hung, and later callers return without waiting. They start to wait again after the overdue line has been
 * written. Lines that do not fit into the queue are counted and dropped.
 */
final class DetachedAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private static final int MAX_LINES = 4096;
    private static final long WAIT_MILLIS = 100;

    private static final long CLOSE_WAIT_MILLIS = 1000;

    /** The timeout for the line that explains why the process halts. It may be queued behind many others. */
    private static final long EXIT_WAIT_MILLIS = 5000;

    private final Appender<ILoggingEvent> output;
    private final BlockingQueue<Line> lines = new ArrayBlockingQueue<>(MAX_LINES);
    private final AtomicLong dropped = new AtomicLong();

    /** The last line for which a wait timed out. The output counts as hung until that line is written. */
    private volatile @Nullable Line overdue;

    /** A queued line. A null event closes the output. */
    private record Line(@Nullable ILoggingEvent event, CountDownLatch written) {}

    DetachedAppender(LoggerContext context, Appender<ILoggingEvent> output) {
        this.output = output;
        setContext(context);
        setName(output.getName());
    }

    @Override
    public void start() {
        Thread writer = new Thread(this::writeLines, "log-writer");
        writer.setDaemon(true);
        writer.start();
        super.start();
    }

    @Override
    public void stop() {
        super.stop();
        submit(null, CLOSE_WAIT_MILLIS);
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        Line late = overdue;
        boolean hung = late != null && late.written.getCount() > 0;
        boolean exiting = event.getMarkerList() != null && event.getMarkerList().contains(ThreadHost.EXITING);
        submit(event, exiting ? EXIT_WAIT_MILLIS : hung ? 0 : WAIT_MILLIS);
    }

    private void submit(@Nullable ILoggingEvent event, long waitMillis) {
        Line line = new Line(event, new CountDownLatch(1));
        if (!lines.offer(line)) {
            dropped.incrementAndGet();
            return;
        }
        try {
            if (waitMillis > 0 && !line.written.await(waitMillis, TimeUnit.MILLISECONDS)) {
                overdue = line;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeLines() {
        try {
            Line line = lines.take();
            for (; line.event != null; line = lines.take()) {
                output.doAppend(line.event);
                line.written.countDown();
                reportDropped();
            }
            output.stop();
            line.written.countDown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void reportDropped() {
        long count = lines.isEmpty() ? dropped.getAndSet(0) : 0;
        if (count > 0) {
            LoggingEvent event = new LoggingEvent(
                    getClass().getName(),
                    ((LoggerContext) getContext()).getLogger(getClass()),
                    Level.WARN,
                    "dropped log lines because this output was blocked",
                    null,
                    null);
            event.addKeyValuePair(new KeyValuePair("lines", count));
            output.doAppend(event);
        }
    }
}
