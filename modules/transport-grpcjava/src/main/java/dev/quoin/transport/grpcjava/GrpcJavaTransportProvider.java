package dev.quoin.transport.grpcjava;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.ClientTransportProvider;

/** Provides the {@code grpcjava} client transport. */
public final class GrpcJavaTransportProvider implements ClientTransportProvider {
    /** Creates the provider. Called by the service loader. */
    public GrpcJavaTransportProvider() {}

    @Override
    public String name() {
        return "grpcjava";
    }

    @Override
    public String description() {
        return "gRPC over HTTP/2 using the grpc-java server, with or without TLS";
    }

    @Override
    public ConfigSpec configSpec() {
        return Settings.spec();
    }

    @Override
    public ClientTransport open(ConfigValues config, ClientTransportContext context) {
        return new GrpcJavaTransport(new Settings(config), context);
    }
}
