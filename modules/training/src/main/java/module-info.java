/**
 * The program that {@code bin/make-cache} runs. The program runs on the class path with the distribution's libraries.
 * It must work even if the distribution has no quoinctl, no HTTP/2 support or no TLS plugin.
 */
module dev.quoin.training {
    requires static org.jspecify;
    requires static dev.quoin.ctl;
    requires static io.netty.codec.http2;
    requires static io.netty.handler;
    requires static org.bouncycastle.pkix;
    requires static org.bouncycastle.provider;
    requires dev.quoin.protocol;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.transport;
}
