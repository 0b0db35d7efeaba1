/**
 * The program behind {@code bin/make-cache}. It runs on a class path, with the libraries that a distribution has:
 * quoinctl and HTTP/2 may be missing.
 */
module dev.quoin.training {
    requires static org.jspecify;
    requires static dev.quoin.ctl;
    requires static io.netty.codec.http2;
    requires dev.quoin.protocol;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.transport;
}
