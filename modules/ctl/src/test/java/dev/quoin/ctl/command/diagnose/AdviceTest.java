package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.diagnose.Hour.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.quota.LimitRule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdviceTest {
    private final Hour hour = new Hour().slowDown(57, 60);

    private static CostRow.Builder flood(String user, String address, String prefix) {
        return row(user, "Put", prefix, 120_000).setClient(address).setWrittenBytes(12_000_000);
    }

    private String next() {
        List<Finding> findings = hour.findings();
        assertThat(findings).hasSize(1);
        return findings.getFirst().next();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 30, 200, 400})
    void limitEndsAndStaysAboveTheNormalLoad(int normalRate) {
        hour.add(0, 60, row("batch", "Put", "/normal/", 60L * normalRate).setClient("10.0.0.9"))
                .add(57, 60, flood("batch", "10.0.0.9", "/flood/"));

        assertThat(next())
                .isEqualTo("quoinctl quota set --client-user=batch --writes-per-second=" + Math.max(100, 2 * normalRate)
                        + " --for=15m");
    }

    @Test
    void countsEachOperationOfATransaction() {
        CostRow.Builder batches = row("batch", "Txn", "/b/", 120).setClient("10.0.0.9");
        hour.add(0, 57, batches.clone().setTxnWrites(12_000))
                .add(57, 60, batches.setCalls(6000).setTxnWrites(600_000));

        assertThat(next()).isEqualTo("quoinctl quota set --client-user=batch --writes-per-second=500 --for=15m");
    }

    @Test
    void sparesAReplicaThatHasItsUsualLoad() {
        hour.add(0, 60, flood("shop", "10.0.0.8", "/shop/").setCalls(20_000))
                .add(57, 60, flood("shop", "10.0.0.9", "/shop/"));

        assertThat(next()).startsWith("quoinctl quota set --client=10.0.0.9 ");
    }

    @Test
    void sparesAnonymousProgramsThatShareTheAddress() {
        hour.add(0, 60, row("", "Put", "/other/", 60).setClient("10.0.0.9"))
                .add(57, 60, flood("", "10.0.0.9", "/flood/"));

        assertThat(next()).doesNotContain("quota set");
    }

    @Test
    void keepsTheOtherLimitsAndTheEndOfARule() {
        hour.add(57, 60, flood("batch", "10.0.0.9", "/flood/"));
        LimitRule.Builder rule = LimitRule.newBuilder()
                .setUser("batch")
                .setMaxWatches(40)
                .setMaxReadsPerSecond(9)
                .setExpiresMillis(Hour.START + 180 * 60_000 - 1);
        hour.limits.add(rule.build());
        assertThat(next())
                .isEqualTo("quoinctl quota set --client-user=batch --reads-per-second=9 --writes-per-second=100 "
                        + "--watches=40 --for=120m");

        hour.limits.set(0, rule.clearExpiresMillis().build());
        assertThat(next()).isEqualTo("quoinctl quota list");
    }

    @Test
    void limitsTheAddressIfTheUserHasInnocentClients() {
        hour.add(57, 60, flood("app0", "10.0.0.9", "/flood/"));

        assertThat(next()).startsWith("quoinctl quota set --client=10.0.0.9 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "@", "/run/quoin.sock", "(others)"})
    void printsNoLimitForAnAddressThatIsSharedOrIsNoIpAddress(String address) {
        hour.add(57, 60, flood("root", address, "/flood/"));

        assertThat(next()).doesNotContain("quota set");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "kube-apiserver"})
    void neverLimitsAnApiServer(String user) {
        hour.add(57, 60, flood(user, "10.0.0.9", "/registry/events/default/"));

        assertThat(next()).contains("API Priority and Fairness").doesNotContain("quota set");
    }
}
