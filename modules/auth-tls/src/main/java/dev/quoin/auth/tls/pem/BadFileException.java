package dev.quoin.auth.tls.pem;

import dev.quoin.auth.tls.config.Side.NamedFile;

/** Thrown if a TLS file is unusable. The one-line message names the file, its flag and the problem. */
public final class BadFileException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception. {@code what} describes the problem, with etcd's error text if there is one. */
    public BadFileException(NamedFile file, String what) {
        super(file.path() + " (" + file.flag() + "): " + what.replaceAll("\\s*\\R\\s*", "; "));
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
