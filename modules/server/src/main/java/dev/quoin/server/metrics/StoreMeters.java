package dev.quoin.server.metrics;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The metrics that a backend publishes itself. A member that receives a snapshot opens a second store, and may discard
 * it. Gauges and callbacks therefore show only the current store. Counters and histograms are shared. Thread-safe.
 */
public final class StoreMeters {
    private final Meters meters;
    private final Map<Path, Store> waiting = new HashMap<>();
    private @Nullable Store current;

    /** Publishes to the member's meters. */
    public StoreMeters(Meters meters) {
        this.meters = meters;
    }

    /** Returns the meters for a store that is about to be opened. */
    public synchronized Meters of(Path directory) {
        Store store = new Store();
        waiting.put(directory, store);
        return store;
    }

    /** Shows the store that was last opened in the directory. */
    public synchronized void select(Path directory) {
        Store store = Objects.requireNonNull(waiting.get(directory));
        waiting.clear();
        current = store;
        store.deferred.forEach(Runnable::run);
        store.deferred.clear();
    }

    private synchronized void register(Store store, Runnable registration) {
        if (store == current) {
            registration.run();
        } else {
            store.deferred.add(registration);
        }
    }

    private final class Store implements Meters {
        private final List<Runnable> deferred = new ArrayList<>();

        @Override
        public Counter counter(String name, String help, Label... labels) {
            return meters.counter(name, help, labels);
        }

        @Override
        public void counter(String name, String help, DoubleSupplier value, Label... labels) {
            register(this, () -> meters.counter(name, help, value, labels));
        }

        @Override
        public Gauge gauge(String name, String help, Label... labels) {
            AtomicLong bits = new AtomicLong();
            gauge(name, help, () -> Double.longBitsToDouble(bits.get()), labels);
            return value -> bits.set(Double.doubleToRawLongBits(value));
        }

        @Override
        public void gauge(String name, String help, DoubleSupplier value, Label... labels) {
            register(this, () -> meters.gauge(name, help, value, labels));
        }

        @Override
        public Histogram histogram(String name, String help, double[] bounds, Label... labels) {
            return meters.histogram(name, help, bounds, labels);
        }
    }
}
