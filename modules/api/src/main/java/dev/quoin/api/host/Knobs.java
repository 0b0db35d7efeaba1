package dev.quoin.api.host;

/**
 * Gives the constants of tricks for speed their values. A benchmark switches a trick off to see its gain, and the
 * simulator draws values at random. A part reads its knobs once, when it is opened, and MUST be correct with any value.
 * Knobs are no configuration: their names may change with each version.
 *
 * <p>Thread: any thread may call any method.
 */
@FunctionalInterface
public interface Knobs {
    /**
     * Returns the value of a knob, which is not negative. Zero switches its trick off.
     *
     * @param name the part and the trick, such as {@code raft.commit-delay-micros}
     * @param usual the value unless somebody has turned the knob
     */
    int number(String name, int usual);

    /** Returns true unless the trick of this name is switched off. */
    default boolean isOn(String name) {
        return number(name, 1) != 0;
    }
}
