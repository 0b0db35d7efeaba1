package dev.quoin.api.auth;

import javax.net.ssl.SSLException;

/** Tests TLS material with the TLS library that would serve it. The member implements this interface. */
@FunctionalInterface
public interface TlsCheck {
    /**
     * Completes a handshake in memory.
     *
     * <p>Thread: any, concurrently. Blocks: for the computation.
     *
     * @throws SSLException with a one-line reason, if the listener could not serve the material
     */
    void verify(Authenticator.Listener listener, TlsMaterial material) throws SSLException;
}
