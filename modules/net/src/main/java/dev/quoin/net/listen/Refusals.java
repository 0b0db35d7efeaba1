package dev.quoin.net.listen;

import io.netty.channel.Channel;

/** A callback for connections that no protocol accepted. Called on the connection's event loop; must not block. */
public interface Refusals {
    /** Ignores all refusals. */
    Refusals SILENT = new Refusals() {
        @Override
        public void refused(Channel channel, String why) {}

        @Override
        public void failed(Channel channel, Throwable cause) {}
    };

    /** Called if the first bytes of a connection match no protocol. The connection is closed. */
    void refused(Channel channel, String why);

    /**
     * Called if the TLS handshake failed, or the connection broke before its protocol was detected. The connection is
     * closed.
     */
    void failed(Channel channel, Throwable cause);
}
