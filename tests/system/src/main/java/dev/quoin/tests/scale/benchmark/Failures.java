package dev.quoin.tests.scale.benchmark;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Counts failed API requests, and keeps the first error. Thread-safe. */
final class Failures {
    private long count;
    private @Nullable String first;

    synchronized void add(IOException error) {
        if (count++ == 0) {
            first = error.toString();
        }
    }

    synchronized long count() {
        return count;
    }

    synchronized Optional<String> first() {
        return Optional.ofNullable(first);
    }
}
