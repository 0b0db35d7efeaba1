package dev.quoin.core.auth.token;

/** Thrown if a token cannot be issued, or the token configuration is unusable. */
public final class TokenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception. The message must not contain secrets. */
    public TokenException(String text) {
        super(text);
    }

    /** Creates an exception with a cause. */
    public TokenException(String text, Throwable cause) {
        super(text, cause);
    }
}
