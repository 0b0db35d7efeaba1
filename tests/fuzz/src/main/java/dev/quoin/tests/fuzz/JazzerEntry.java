package dev.quoin.tests.fuzz;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The class that Jazzer calls. */
public final class JazzerEntry {
    private static @Nullable Oracle oracle;

    private JazzerEntry() {}

    /** Selects the fuzzer by the name of its constant. */
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        Target target = Fuzzer.valueOf(arguments[0]).target();
        oracle = new Oracle(target);
        // Loading and instrumenting classes takes long. It must not count as a hang, or toward the fuzzer's time.
        for (byte[] seed : target.seeds()) {
            try {
                oracle.check(seed);
            } catch (Exception | AssertionError | StackOverflowError e) {
                // Jazzer runs the seed again, and then reports it.
            }
        }
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Objects.requireNonNull(oracle).check(input);
    }
}
