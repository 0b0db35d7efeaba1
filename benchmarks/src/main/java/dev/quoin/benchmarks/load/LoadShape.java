package dev.quoin.benchmarks.load;

/**
 * The size of a load.
 *
 * @param connections the number of connections; clients are spread evenly over them
 * @param clients the number of clients, each with one call in flight
 * @param watchers the number of watchers in watch workloads
 * @param valueBytes the size of every value
 * @param keys the number of distinct keys
 * @param listKeys the number of keys per list request
 * @param writePercent the percentage of writes in the mixed workload
 * @param seed the random seed for keys and values
 * @param rate the maximum total requests per second; 0 for no limit
 * @param compressible true for values that compress like Kubernetes objects, false for random bytes
 */
public record LoadShape(
        int connections,
        int clients,
        int watchers,
        int valueBytes,
        long keys,
        int listKeys,
        int writePercent,
        long seed,
        long rate,
        boolean compressible) {
    /** Validates the sizes. Error messages name the offending option. */
    public LoadShape {
        require(connections, 1, 65_000, "--connections");
        require(clients, 1, 1_000_000, "--clients");
        require(watchers, 1, 1_000_000, "--watchers");
        require(valueBytes, 0, 1 << 20, "--value-size");
        require(keys, 1, 100_000_000, "--keys");
        require(listKeys, 1, 1_000_000, "--list-keys");
        require(writePercent, 0, 100, "--write-percent");
        require(rate, 0, 10_000_000, "--rate");
    }

    /** Creates a shape with incompressible values. */
    public LoadShape(
            int connections,
            int clients,
            int watchers,
            int valueBytes,
            long keys,
            int listKeys,
            int writePercent,
            long seed,
            long rate) {
        this(connections, clients, watchers, valueBytes, keys, listKeys, writePercent, seed, rate, false);
    }

    /** Creates a shape with incompressible values and without a rate limit. */
    public LoadShape(
            int connections,
            int clients,
            int watchers,
            int valueBytes,
            long keys,
            int listKeys,
            int writePercent,
            long seed) {
        this(connections, clients, watchers, valueBytes, keys, listKeys, writePercent, seed, 0);
    }

    /** Returns a copy with a different number of keys. */
    public LoadShape withKeys(long number) {
        return new LoadShape(
                connections, clients, watchers, valueBytes, number, listKeys, writePercent, seed, rate, compressible);
    }

    /** Returns a copy with 300 clients on 30 connections and no rate limit. */
    public LoadShape busy() {
        return new LoadShape(30, 300, watchers, valueBytes, keys, listKeys, writePercent, seed, 0, compressible);
    }

    /** Returns true if both shapes can use the same prefilled data. */
    public boolean hasSameData(LoadShape other) {
        return keys == other.keys && valueBytes == other.valueBytes && compressible == other.compressible;
    }

    private static void require(long value, long min, long max, String option) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(option + " must be from " + min + " to " + max + ", not " + value);
        }
    }
}
