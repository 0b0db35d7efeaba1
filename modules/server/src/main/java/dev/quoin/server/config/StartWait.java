package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Repeats a step of the start while a condition that passes by itself prevents it. etcd exits instead, and its usual
 * service is then not restarted. The steps precede the member's signal handlers, so the JVM's own end the wait.
 */
public final class StartWait {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final long REPEAT_LOG_NANOS = Duration.ofSeconds(30).toNanos();

    private StartWait() {}

    /** Thrown by a step that may succeed later without a change of the configuration. */
    public static final class NotYetException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception with a one-line reason. */
        public NotYetException(String reason) {
            super(reason, null, false, false);
        }
    }

    /**
     * Runs a step until it throws no {@link NotYetException}, and returns its result.
     *
     * @throws ConfigException with the last reason if the thread is interrupted
     */
    public static <T> T until(Supplier<T> step) {
        String logged = "";
        long loggedAt = 0;
        while (true) {
            String reason;
            try {
                return step.get();
            } catch (NotYetException e) {
                reason = String.valueOf(e.getMessage());
            }
            if (!reason.equals(logged) || System.nanoTime() - loggedAt >= REPEAT_LOG_NANOS) {
                logged = reason;
                loggedAt = System.nanoTime();
                LoggerFactory.getLogger(StartWait.class)
                        .atWarn()
                        .addKeyValue("reason", reason)
                        .log("waiting to start");
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ConfigException(reason);
            }
        }
    }
}
