package dev.quoin.auth.oidc.keys;

/** Thrown if the keys cannot be fetched. The one-line message names their path or URL. */
public final class KeysException extends Exception {
    private static final long serialVersionUID = 1L;

    public KeysException(String location, String what) {
        super(location + ": " + what.replaceAll("\\s*\\R\\s*", "; "));
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
