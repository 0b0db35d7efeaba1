/** {@code quoinctl}, the etcdctl-compatible command-line client. */
module dev.quoin.ctl {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires dev.quoin.cli;
    requires dev.quoin.protocol;
    requires dev.quoin.seal;
    requires com.google.gson;
    requires com.google.protobuf;
    requires io.grpc;
    requires io.grpc.netty;
    requires io.grpc.stub;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires java.logging;
    requires java.naming;
    requires jdk.unsupported;
    requires org.jline;

    exports dev.quoin.ctl;

    opens dev.quoin.ctl.context to
            com.google.gson;
}
