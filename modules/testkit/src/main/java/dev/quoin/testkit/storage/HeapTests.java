package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.rule.Rule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that heap use does not grow with the number or size of rows that share a long prefix. Each test runs in a JVM
 * with a heap of 32 MiB. It writes rows, reopens the store, and reads them by key, by scan and with many open cursors.
 *
 * <p>Implement this interface in your conformance test, unless your backend keeps all rows on the heap.
 */
@Rule("Memory use must not grow with the number or size of the rows that share a long prefix.")
public interface HeapTests extends StorageFixture {
    /** Stores rows like the history of a 600-byte key with values of 1 MB. */
    @Test
    @Tag("full")
    default void largeValuesUnderOneLongPrefixFitInASmallHeap() throws Exception {
        run(HeapChild.Shape.LARGE_VALUES);
    }

    /** Stores 20,000 keys under a prefix of 600 bytes. */
    @Test
    @Tag("full")
    default void manyKeysUnderOneLongPrefixFitInASmallHeap() throws Exception {
        run(HeapChild.Shape.MANY_KEYS);
    }

    /** Stores rows like the history of a 60,000-byte key, with a sync after every few rows. */
    @Test
    @Tag("full")
    default void veryLongKeysFitInASmallHeap() throws Exception {
        run(HeapChild.Shape.LONG_KEYS);
    }

    private void run(HeapChild.Shape shape) throws Exception {
        open().close();
        // Only C2 has the intrinsics that make encryption fast.
        String[] flags = {"-Xms32m", "-Xmx32m", "-XX:TieredStopAtLevel=4"};
        try (ChildJvm child = ChildJvm.start(HeapChild.class, CrashChild.arguments(this, shape.ordinal()), flags)) {
            assertThat(child.read())
                    .as("the child's result; its error is on standard error")
                    .isEqualTo("ok");
        }
    }
}
