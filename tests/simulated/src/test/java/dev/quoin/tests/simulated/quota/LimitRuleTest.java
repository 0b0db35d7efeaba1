package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitRemoveRequest;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitSetRequest;
import dev.quoin.protocol.quota.LimitUsage;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how the API stores, lists and removes the rule of a client limit. */
class LimitRuleTest {
    private static final String ADDRESS = "10.0.0.7";

    private final NodeFixture fixture = new NodeFixture();
    private final ApiCaller operator = new ApiCaller(fixture, "10.0.0.70:4000", Map.of());

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void ruleKeepsAllLimitsAndExpiresByTheClockOfTheMember() throws InvalidProtocolBufferException {
        LimitRule.Builder rule = LimitRule.newBuilder()
                .setClient(ADDRESS)
                .setMaxReadsPerSecond(1)
                .setMaxWritesPerSecond(2)
                .setMaxWatches(3)
                .setMaxLeases(4)
                .setExpiresMillis(5);
        long before = fixture.host.clock().wallMillis();

        operator.response(
                EtcdMethods.QUOTAS_SET_LIMIT,
                text(LimitSetRequest.newBuilder().setRule(rule).setDurationMillis(60_000)));

        long expires = rules().getFirst().getExpiresMillis();
        assertThat(expires - 60_000).isBetween(before, fixture.host.clock().wallMillis());
        assertThat(rules()).containsExactly(rule.setExpiresMillis(expires).build());
    }

    @Test
    void userAndAddressOfTheSameNameAreDifferentClients() throws InvalidProtocolBufferException {
        LimitRule.Builder block = LimitRule.newBuilder().setBlock(true);
        operator.response(
                EtcdMethods.QUOTAS_SET_LIMIT,
                text(LimitSetRequest.newBuilder().setRule(block.clone().setClient(ADDRESS))));

        assertThat(operator.call(
                        EtcdMethods.QUOTAS_SET_LIMIT,
                        text(LimitSetRequest.newBuilder().setRule(block.setUser(ADDRESS)))))
                .contains("authentication is disabled");
        operator.response(
                EtcdMethods.QUOTAS_REMOVE_LIMIT,
                text(LimitRemoveRequest.newBuilder().setUser(ADDRESS)));
        assertThat(rules()).hasSize(1);

        operator.response(
                EtcdMethods.QUOTAS_REMOVE_LIMIT,
                text(LimitRemoveRequest.newBuilder().setClient(ADDRESS)));
        assertThat(rules()).isEmpty();
    }

    private static String text(MessageOrBuilder request) {
        return TextFormat.printer().printToString(request);
    }

    private List<LimitRule> rules() throws InvalidProtocolBufferException {
        return QuotaListResponse.parseFrom(operator.response(EtcdMethods.QUOTAS_LIST, "")).getLimitsList().stream()
                .map(LimitUsage::getRule)
                .toList();
    }
}
