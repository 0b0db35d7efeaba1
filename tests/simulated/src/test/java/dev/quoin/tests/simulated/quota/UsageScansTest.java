package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.PrefixSize;
import dev.quoin.protocol.quota.QuotaListRequest;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.quota.UsageRequest;
import dev.quoin.protocol.quota.UsageResponse;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the method behind {@code quoinctl du} on one member, in virtual time. */
class UsageScansTest {
    private final NodeFixture fixture = new NodeFixture();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void separatesLiveDataFromHistoryAndGrowth() throws Exception {
        IntStream.range(0, 20).forEach(i -> put("/registry/pods/ns" + i % 2 + "/pod" + i, 10_000));
        fixture.host.simulation().runFor(Duration.ofMinutes(20));
        IntStream.range(0, 15).forEach(i -> put("/registry/configmaps/shop/" + i % 3, 400_000));
        fixture.host.simulation().runFor(Duration.ofMinutes(6));
        put("/registry/pods/ns1/pod1", 10_000);

        UsageResponse usage = usage("");

        PrefixSize shop = find(usage, "/registry/configmaps/shop/");
        assertThat(shop.getKeys()).isEqualTo(3);
        assertThat(shop.getLiveBytes()).isBetween(1_200_000L, 1_201_000L);
        assertThat(shop.getHistoryBytes()).isBetween(4_800_000L, 4_804_000L);
        assertThat(shop.getAddedBytes()).isEqualTo(shop.getLiveBytes() + shop.getHistoryBytes());
        assertThat(shop.getRecentBytes()).isZero();
        assertThat(find(usage, "/registry/pods/ns0/").getAddedBytes()).isZero();
        assertThat(find(usage, "/registry/pods/ns1/").getRecentBytes()).isBetween(10_000L, 10_200L);
        assertThat(Duration.ofMillis(usage.getAddedMillis()).toMinutes()).isEqualTo(10);
    }

    @Test
    void countsAPrefixAsItsQuotaDoes() throws Exception {
        fixture.callSuccessfully(
                EtcdMethods.QUOTAS_SET,
                QuotaRule.newBuilder().setPrefix(bytes("/b/")).setMaxKeys(9).build());
        List.of("/a", "/b/1", "/b/1", "/b/2", "/c").forEach(key -> put(key, 100));
        fixture.callSuccessfully(
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder().setKey(bytes("/b/2")).build());

        PrefixSize total = usage("/b/").getTotal();

        QuotaListResponse quotas = QuotaListResponse.parseFrom(
                fixture.callSuccessfully(EtcdMethods.QUOTAS_LIST, QuotaListRequest.getDefaultInstance()));
        assertThat(total.getLiveBytes() + total.getHistoryBytes())
                .isEqualTo(quotas.getQuotas(0).getUsedBytes());
        assertThat(total.getKeys()).isOne();
    }

    @Test
    void canceledScanLetsTheNextOneRun() {
        RecordedCall canceled = fixture.begin(EtcdMethods.QUOTAS_USAGE, request(""));
        canceled.cancel();

        assertThat(fixture.call(EtcdMethods.QUOTAS_USAGE, request("")).isOk()).isTrue();
        assertThat(canceled.messages()).isEmpty();
    }

    @Test
    void refusesAnUnboundedNumberOfPrefixes() {
        UsageRequest request = request("").toBuilder().setLimit(1001).build();

        assertThat(fixture.call(EtcdMethods.QUOTAS_USAGE, request).text()).contains("from 1 to 1000");
    }

    private static PrefixSize find(UsageResponse usage, String prefix) {
        return usage.getPrefixesList().stream()
                .filter(size -> size.getPrefix().equals(bytes(prefix)))
                .findFirst()
                .orElseThrow();
    }

    private UsageResponse usage(String prefix) throws InvalidProtocolBufferException {
        return UsageResponse.parseFrom(fixture.callSuccessfully(EtcdMethods.QUOTAS_USAGE, request(prefix)));
    }

    private static UsageRequest request(String prefix) {
        return UsageRequest.newBuilder()
                .setPrefix(bytes(prefix))
                .setSinceMillis(Duration.ofMinutes(10).toMillis())
                .setLimit(20)
                .build();
    }

    private void put(String key, int valueBytes) {
        fixture.callSuccessfully(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(bytes(key))
                        .setValue(ByteString.copyFrom(new byte[valueBytes]))
                        .build());
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
