package dev.quoin.transport.grpc;

import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.testkit.transport.ClientTransportConformance;
import dev.quoin.testkit.transport.TransportClient;
import dev.quoin.tests.harness.GrpcTestClient;
import dev.quoin.tests.harness.RefusedCallCases;

/** Runs the conformance tests against the gRPC client transport. */
final class GrpcClientTransportTest extends ClientTransportConformance implements RefusedCallCases {
    @Override
    protected ClientTransportProvider provider() {
        return new GrpcClientTransportProvider();
    }

    @Override
    protected TransportClient.Factory clients() {
        return GrpcTestClient::new;
    }
}
