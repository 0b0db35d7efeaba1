package dev.quoin.tests.robustness.abuse;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A loopback port to attack.
 *
 * @param peer true for a peer port, false for a client port
 */
record Target(int port, boolean tls, boolean peer) {
    private static final int CONNECT_MILLIS = 5000;

    /** The number of connections that this process has established. */
    static final LongAdder OPENED = new LongAdder();

    static final SSLContext TRUST_ALL = trustAll();

    private static SSLContext trustAll() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static Target of(String words) {
        String[] parts = words.split(",");
        return new Target(Integer.parseInt(parts[0]), Boolean.parseBoolean(parts[1]), Boolean.parseBoolean(parts[2]));
    }

    String words() {
        return port + "," + tls + "," + peer;
    }

    /** Opens a TCP connection without sending anything. */
    Socket plain() throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress("127.0.0.1", port), CONNECT_MILLIS);
        OPENED.increment();
        return socket;
    }

    /**
     * Opens a connection and completes the TLS handshake if the port uses TLS.
     *
     * @param protocol the ALPN protocol name
     */
    Socket open(String protocol) throws IOException {
        Socket socket = plain();
        if (!tls) {
            return socket;
        }
        SSLSocket secure = (SSLSocket) TRUST_ALL.getSocketFactory().createSocket(socket, "127.0.0.1", port, true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        return secure;
    }

    @Override
    public String toString() {
        return (peer ? "peer port, " : "client port, ") + (tls ? "TLS" : "clear");
    }
}
