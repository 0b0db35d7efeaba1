package dev.quoin.ctl.client;

/**
 * A user name and password, or a token. All fields are byte strings, and all are empty for an anonymous client.
 *
 * @param user the user name
 * @param password the user's password
 * @param token a previously issued token
 */
public record Credentials(String user, String password, String token) {
    public static final Credentials NONE = new Credentials("", "", "");

    /** Returns true if both a user name and a password are set. The client exchanges these credentials for a token. */
    boolean hasPassword() {
        return !user.isEmpty() && !password.isEmpty();
    }

    @Override
    public String toString() {
        return user.isEmpty() ? "nobody" : user;
    }
}
