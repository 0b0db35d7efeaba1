package dev.quoin.core.auth.password;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * Creates and verifies bcrypt hashes in etcd's format, {@code $2a$cost$...}. Each call takes tens of milliseconds at
 * the default cost.
 */
final class Bcrypt {
    /** The maximum password length in UTF-8 bytes. bcrypt ignores further bytes. */
    static final int MAX_BYTES = 72;

    private static final int SALT_BYTES = 16;
    private static final Pattern FORMAT = Pattern.compile(
            "\\$2[abxy]\\$(?<costAndSalt>(0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{22})(?<digest>[./A-Za-z0-9]{31})");
    private static final String DUMMY_SALT_AND_HASH = "N9qo8uLOickgx2ZMRZoMyeIjZAgcfl7p92ldGxad68LJZdL17lhWy";

    private final RandomGenerator random;
    private final String prefix;
    private final byte[] dummyHash;

    /**
     * Creates a hasher.
     *
     * @param random a thread-safe, cryptographically secure generator
     * @param cost from 4 to 31; each increment doubles the time
     */
    Bcrypt(RandomGenerator random, int cost) {
        this.random = random;
        this.prefix = (cost < 10 ? "$2a$0" : "$2a$") + cost + "$";
        this.dummyHash = (prefix + DUMMY_SALT_AND_HASH).getBytes(US_ASCII);
    }

    /** Hashes a password of at most {@link #MAX_BYTES}. */
    byte[] hash(String password) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        // bcrypt's alphabet has "." for "+". Its different order only permutes the random bits.
        String text = Base64.getEncoder().withoutPadding().encodeToString(salt).replace('+', '.');
        return BCrypt.hashpw(password.getBytes(UTF_8), prefix + text).getBytes(US_ASCII);
    }

    /** Returns true if the password matches the hash. A malformed hash matches no password. */
    boolean matches(byte[] hash, String password) {
        Matcher stored = FORMAT.matcher(new String(hash, US_ASCII));
        if (!stored.matches()) {
            return false;
        }
        byte[] bytes = password.getBytes(UTF_8);
        byte[] seen = bytes.length > MAX_BYTES ? Arrays.copyOf(bytes, MAX_BYTES) : bytes;
        // Like etcd, compute all revisions in the same way, and ignore the unused bits of the salt's last character.
        String computed = BCrypt.hashpw(seen, "$2b$" + stored.group("costAndSalt"));
        return MessageDigest.isEqual(
                computed.substring(stored.start("digest")).getBytes(US_ASCII),
                stored.group("digest").getBytes(US_ASCII));
    }

    /** Runs a dummy check, so that the response time does not reveal whether a user exists. */
    void dummyCheck(String password) {
        matches(dummyHash, password);
    }
}
