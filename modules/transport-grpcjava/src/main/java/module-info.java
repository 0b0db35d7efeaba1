/** The client API on the grpc-java server. A plugin that exports no packages. */
module dev.quoin.transport.grpcjava {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires io.grpc;
    requires io.grpc.netty;
    requires io.netty.buffer;
    requires io.netty.codec.http2;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;

    provides dev.quoin.api.transport.ClientTransportProvider with
            dev.quoin.transport.grpcjava.GrpcJavaTransportProvider;
}
