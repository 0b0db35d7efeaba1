package dev.quoin.core.auth.rules;

import dev.quoin.protocol.auth.User;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;

/**
 * Distinguishes a user's current password from earlier ones. It is derived from the stored user, and is not stored.
 *
 * @param id a digest of the password hash, equal on all members. It does not help to guess the password, because it
 *     does not reveal the hash's salt
 * @param since the first auth revision at which this member saw the password. After a restart or a snapshot, that can
 *     be later than the password change
 */
public record PasswordVersion(String id, long since) {
    private static final int ID_BYTES = 12;

    /** Returns the ID of a user's password. */
    public static String idOf(User user) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(user.getPassword().toByteArray());
            return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(digest, ID_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
