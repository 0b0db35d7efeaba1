package dev.quoin.core.auth.password;

/**
 * Options for password hashing.
 *
 * @param cost the bcrypt cost; each increment doubles the time
 * @param threads the number of passwords that can be hashed or checked concurrently
 */
public record PasswordOptions(int cost, int threads) {
    /** The lowest cost. */
    public static final int MIN_COST = 4;
    /** The highest cost. */
    public static final int MAX_COST = 31;
    /** The default cost. */
    public static final int DEFAULT_COST = 10;
    /** Two threads, at the default cost. */
    public static final PasswordOptions DEFAULT = new PasswordOptions(DEFAULT_COST, 2);

    /** Validates the options. */
    public PasswordOptions {
        if (cost < MIN_COST || cost > MAX_COST || threads < 1) {
            throw new IllegalArgumentException(
                    "invalid options: bcrypt cost " + cost + " with " + threads + " threads");
        }
    }
}
