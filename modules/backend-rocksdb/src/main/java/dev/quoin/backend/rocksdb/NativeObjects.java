package dev.quoin.backend.rocksdb;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A group of native objects that are freed in reverse order of creation. If creating one object fails, closing the
 * group still frees the earlier ones.
 */
final class NativeObjects implements AutoCloseable {
    private final Deque<AutoCloseable> objects = new ArrayDeque<>();

    <T extends AutoCloseable> T add(T object) {
        objects.push(object);
        return object;
    }

    @Override
    public void close() {
        while (!objects.isEmpty()) {
            try {
                objects.pop().close();
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException("a native object cannot be freed", e);
            }
        }
    }
}
