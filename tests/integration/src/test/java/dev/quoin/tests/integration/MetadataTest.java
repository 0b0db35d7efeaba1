package dev.quoin.tests.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import dev.quoin.junit.EtcdClusterExtension;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Ports;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that large call metadata, such as long tokens and traces, is accepted up to a limit. */
class MetadataTest {

    private static final Metadata.Key<String> KEY = Metadata.Key.of("long", Metadata.ASCII_STRING_MARSHALLER);
    private static final int MUCH = 100_000;
    private static final int TOO_MUCH = 20 << 20;

    @RegisterExtension
    static final EtcdClusterExtension CLUSTER = SharedCluster.extension();

    @Test
    void acceptsLargeMetadataUpToLimit() {
        try (ApiClient client = connect()) {
            assertThat(status(client.with(metadata(MUCH)))).isNotNull();
            assertThatThrownBy(() -> status(client.with(metadata(TOO_MUCH))))
                    .isInstanceOf(StatusRuntimeException.class);
            try (ApiClient other = connect()) {
                assertThat(status(other)).isNotNull();
            }
        }
    }

    private static ApiClient connect() {
        return new ApiClient(new Ports(CLUSTER.clientEndpoints().getFirst().getPort(), 0));
    }

    private static Metadata metadata(int bytes) {
        Metadata metadata = new Metadata();
        metadata.put(KEY, "m".repeat(bytes));
        return metadata;
    }

    private static Message status(ApiClient client) {
        return client.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), Message.class);
    }
}
