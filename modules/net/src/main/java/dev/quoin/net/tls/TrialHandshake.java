package dev.quoin.net.tls;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.TlsMaterial;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Completes TLS handshakes in memory, with the library, key and rules that a listener would use. It does not verify the
 * certificates, because the remote ends may trust other CAs than this member does.
 */
public final class TrialHandshake {
    private static final List<String> PROTOCOLS = List.of("h2");
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int MAX_STEPS = 200;

    private final TlsMaterial material;
    private final boolean peer;

    private TrialHandshake(TlsMaterial real, boolean peer, ClientCertificates wanted) {
        AnyCertificate trust = new AnyCertificate();
        material = new TlsMaterial(real.own(), real.dialling(), wanted, trust, trust, real.rules(), real.version());
        this.peer = peer;
    }

    /**
     * Accepts a connection with the material. For the peer listener, also dials one.
     *
     * @param nativeTls whether the listener uses the native library if possible
     * @throws SSLException with a one-line reason, if a handshake fails
     */
    public static void run(Authenticator.Listener listener, TlsMaterial material, boolean nativeTls)
            throws SSLException {
        boolean peer = listener == Authenticator.Listener.PEER;
        boolean java = !nativeTls || !ContextMaker.isNative(material);
        try {
            // Only this context contains the CA certificates.
            ReferenceCountUtil.release(ContextMaker.server(material, PROTOCOLS, java, peer));
            new TrialHandshake(material, peer, ClientCertificates.NONE).connectOrFallBack(java, java);
            if (peer && material.certificates() != ClientCertificates.NONE) {
                new TrialHandshake(material, true, ClientCertificates.REQUIRED).connectOrFallBack(java, true);
            }
        } catch (SSLException | RuntimeException e) {
            throw new SSLException(TlsFailure.text(e), e);
        }
    }

    /** Repeats the handshake with Java's TLS after one of the {@link KeyUsageErrors}, as real connections do. */
    private void connectOrFallBack(boolean java, boolean thenJavaServer) throws SSLException {
        try {
            connect(java, java);
        } catch (SSLException e) {
            if (!KeyUsageErrors.isOne(e)) {
                throw e;
            }
            connect(true, thenJavaServer);
        }
    }

    private void connect(boolean javaClient, boolean javaServer) throws SSLException {
        SSLEngine server = engine(ContextMaker.server(material, PROTOCOLS, javaServer, peer));
        SSLEngine client = null;
        try {
            client = engine(ContextMaker.client(material, PROTOCOLS, javaClient));
            exchange(client, server);
        } finally {
            ReferenceCountUtil.release(client);
            ReferenceCountUtil.release(server);
        }
    }

    /** Returns an engine that holds the only reference to the context, so that its release frees all native memory. */
    private static SSLEngine engine(SslContext context) {
        try {
            return context.newEngine(UnpooledByteBufAllocator.DEFAULT, "localhost", 0);
        } finally {
            ReferenceCountUtil.release(context);
        }
    }

    private static void exchange(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer plain = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        for (int i = 0; i < MAX_STEPS; i++) {
            boolean clientDone = step(client, toClient, toServer, plain);
            if (step(server, toServer, toClient, plain) && clientDone) {
                return;
            }
        }
        throw new SSLException("the handshake does not complete");
    }

    /** Advances one end, and returns true if its handshake is complete. */
    private static boolean step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plain) throws SSLException {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), plain);
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING && !engine.isOutboundDone();
    }

    /** Accepts every certificate. Both ends of a trial are this member, and no socket is involved. */
    private static final class AnyCertificate extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
