package dev.quoin.api.support;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Subtracts a reserve from free space, and logs once per incident that only the reserve is left. Thread-safe. */
public final class SpaceReserve {
    /** An incident ends when the free space exceeds the reserve by this much, so that the warning does not flap. */
    private static final long RESUME_BYTES = 1L << 20;

    private final String subject;
    private final Consumer<String> log;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** Creates a reserve that warns through the platform's logger. The subject names the volume or the limit. */
    public SpaceReserve(String subject) {
        this(subject, text -> System.getLogger(SpaceReserve.class.getName()).log(System.Logger.Level.WARNING, text));
    }

    /** Creates a reserve that passes its warnings to {@code log}. */
    public SpaceReserve(String subject, Consumer<String> log) {
        this.subject = subject;
        this.log = log;
    }

    /** Returns the free bytes beyond the reserve, or 0. */
    public long available(long free, long reserve) {
        if (free - reserve > RESUME_BYTES) {
            warned.set(false);
        } else if (free <= reserve && !warned.getAndSet(true)) {
            log.accept(subject + " counts as full, which can raise NOSPACE: " + free
                    + " bytes are free, and the reserve for deletions is " + reserve + " bytes");
        }
        return Math.max(0, free - reserve);
    }
}
