package dev.quoin.benchmarks.cluster;

/**
 * The numbers from which the variable fields of an object are derived. Two values have the same text in a field if
 * their numbers for that field's scope are equal.
 */
record Identity(long namespace, long deployment, long node, long instance, long write) {
    /** Returns a pseudorandom function of a number: the output function of SplitMix64. */
    static long hash(long number) {
        long bits = number + 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
