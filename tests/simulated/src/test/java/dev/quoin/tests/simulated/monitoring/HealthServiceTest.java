package dev.quoin.tests.simulated.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.health.HealthCheckRequest;
import dev.quoin.protocol.health.HealthCheckResponse;
import dev.quoin.protocol.health.HealthCheckResponse.ServingStatus;
import dev.quoin.protocol.health.HealthListRequest;
import dev.quoin.protocol.health.HealthListResponse;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import org.junit.jupiter.api.Test;

class HealthServiceTest {
    @Test
    void listsAndWatchesOverallServerStatus() throws Exception {
        try (NodeFixture fixture = new NodeFixture()) {
            HealthListResponse list = HealthListResponse.parseFrom(
                    fixture.callSuccessfully(EtcdMethods.HEALTH_LIST, HealthListRequest.getDefaultInstance()));
            assertThat(list.getStatusesMap()).containsOnlyKeys("");
            assertThat(watched(fixture, "")).isEqualTo(ServingStatus.SERVING);
            assertThat(watched(fixture, "nosuch")).isEqualTo(ServingStatus.SERVICE_UNKNOWN);
        }
    }

    private static ServingStatus watched(NodeFixture fixture, String service) throws Exception {
        RecordedCall call = fixture.stream(
                EtcdMethods.HEALTH_WATCH,
                HealthCheckRequest.newBuilder().setService(service).build());
        fixture.run("an answer", () -> !call.messages().isEmpty());
        return HealthCheckResponse.parseFrom(call.messages().getFirst()).getStatus();
    }
}
