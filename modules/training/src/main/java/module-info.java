/**
 * The program that {@code bin/make-cache} runs. It runs on the class path with the distribution's libraries, which may
 * not include quoinctl or HTTP/2.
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
