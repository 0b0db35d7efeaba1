/** A web console for the cluster and its keys. A plugin that exports no packages. */
module dev.quoin.console {
    requires static org.jspecify;
    requires com.google.protobuf;
    requires dev.quoin.api;
    requires dev.quoin.protocol;

    provides dev.quoin.api.transport.ClientTransportProvider with
            dev.quoin.console.ConsoleProvider;
}
