package dev.quoin.tests.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The checks that apply to every target: no unexpected exception, no logged error, and bounded allocation. */
public final class Oracle {
    private static final long ALLOCATION_PER_BYTE = 1024;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Target target;
    private final LoggedErrors errors = LoggedErrors.install();

    Oracle(Target target) {
        this.target = target;
    }

    /** Runs the target, and throws if the input is a finding. */
    void check(byte[] input) throws Exception {
        long limit = target.fixedAllocation() + ALLOCATION_PER_BYTE * input.length;
        // The first run may load and instrument classes, so only a second run proves that the input is the cause.
        if (allocatedBy(input) > limit) {
            long allocated = allocatedBy(input);
            if (allocated > limit) {
                throw new AssertionError("an input of " + input.length + " bytes allocated " + allocated + " bytes");
            }
        }
    }

    private long allocatedBy(byte[] input) throws Exception {
        errors.clear();
        long before = THREADS.getCurrentThreadAllocatedBytes();
        target.run(input.clone());
        errors.requireNone();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    /** Reports a finding unless a condition holds. */
    public static void require(boolean condition, String expectation) {
        if (!condition) {
            throw new AssertionError("expected that " + expectation);
        }
    }

    /** Reports a finding unless two values are equal. Arrays are compared by content. */
    public static void requireEqual(@Nullable Object expected, @Nullable Object actual, String what) {
        if (!Objects.deepEquals(expected, actual)) {
            throw new AssertionError(what + ": expected " + text(expected) + " but found " + text(actual));
        }
    }

    private static String text(@Nullable Object value) {
        return value instanceof byte[] bytes ? Inputs.hex(bytes) : String.valueOf(value);
    }
}
