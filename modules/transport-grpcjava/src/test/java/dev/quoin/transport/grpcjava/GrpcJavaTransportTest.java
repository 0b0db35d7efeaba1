package dev.quoin.transport.grpcjava;

import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.testkit.transport.ClientTransportConformance;
import dev.quoin.testkit.transport.TransportClient;
import dev.quoin.tests.harness.GrpcTestClient;
import dev.quoin.tests.harness.RefusedCallCases;

/** Runs the conformance tests against the grpc-java transport. */
final class GrpcJavaTransportTest extends ClientTransportConformance implements RefusedCallCases {
    @Override
    protected ClientTransportProvider provider() {
        return new GrpcJavaTransportProvider();
    }

    @Override
    protected TransportClient.Factory clients() {
        return GrpcTestClient::new;
    }
}
