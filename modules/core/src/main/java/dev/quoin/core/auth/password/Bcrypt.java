package dev.quoin.core.auth.password;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Creates and verifies bcrypt hashes in etcd's format, {@code $2a$cost$...}. Each call takes tens of milliseconds at
 * the default cost.
 */
final class Bcrypt {
    /** The maximum password length in UTF-8 bytes. bcrypt ignores further bytes. */
    static final int MAX_BYTES = 72;

    private static final int SALT_BYTES = 16;
    private static final String DUMMY_SALT_AND_HASH = "N9qo8uLOickgx2ZMRZoMyeIjZAgcfl7p92ldGxad68LJZdL17lhWy";

    private final RandomGenerator random;
    private final int cost;
    private final byte[] dummyHash;

    /**
     * Creates a hasher.
     *
     * @param random a thread-safe, cryptographically secure generator
     * @param cost from 4 to 31; each increment doubles the time
     */
    Bcrypt(RandomGenerator random, int cost) {
        this.random = random;
        this.cost = cost;
        this.dummyHash = "$2a$%02d$%s".formatted(cost, DUMMY_SALT_AND_HASH).getBytes(US_ASCII);
    }

    /** Hashes a password of at most {@link #MAX_BYTES}. */
    byte[] hash(String password) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return BCrypt.with(LongPasswordStrategies.none()).hash(cost, salt, password.getBytes(UTF_8));
    }

    /** Returns true if the password matches the hash. A malformed hash matches no password. */
    boolean matches(byte[] hash, String password) {
        byte[] bytes = password.getBytes(UTF_8);
        byte[] seen = bytes.length > MAX_BYTES ? Arrays.copyOf(bytes, MAX_BYTES) : bytes;
        try {
            return hash.length > 0
                    && BCrypt.verifyer(null, LongPasswordStrategies.none()).verify(seen, hash).verified;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Runs a dummy check, so that the response time does not reveal whether a user exists. */
    void dummyCheck(String password) {
        matches(dummyHash, password);
    }
}
