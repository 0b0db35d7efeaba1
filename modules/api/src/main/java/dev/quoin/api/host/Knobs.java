package dev.quoin.api.host;

/**
 * Supplies the tuning constants of optimizations. A benchmark disables an optimization to measure its benefit, and the
 * simulator chooses random values. A component reads its knobs once, when it is opened, and MUST be correct with any
 * value. Knobs are not configuration: their names may change with each version.
 *
 * <p>Thread: any thread may call any method.
 */
@FunctionalInterface
public interface Knobs {
    /**
     * Returns a knob's non-negative value. Zero disables the optimization.
     *
     * @param name the component and the optimization, such as {@code raft.commit-delay-micros}
     * @param usual the default value
     */
    int number(String name, int usual);

    /** Returns true unless the named optimization is disabled. */
    default boolean isOn(String name) {
        return number(name, 1) != 0;
    }
}
