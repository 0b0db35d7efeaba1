/** The etcd v2 API on top of v3 keys, served as pages of the HTTP transport. A plugin that exports no packages. */
@SuppressWarnings("module") // the name ends in a digit because it names the etcd v2 API
module dev.quoin.transport.v2 {
    requires static org.jspecify;
    requires com.google.gson;
    requires com.google.protobuf;
    requires dev.quoin.api;
    requires dev.quoin.protocol;

    provides dev.quoin.api.transport.ClientTransportProvider with
            dev.quoin.transport.v2.V2Provider;
}
