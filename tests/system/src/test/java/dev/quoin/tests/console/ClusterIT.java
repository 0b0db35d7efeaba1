package dev.quoin.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.protobuf.ByteString;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the cluster overview, maintenance actions, and the pages for leases, locks and watches. */
@ParameterizedClass
@EnumSource(Access.class)
@ExtendWith(Fixtures.class)
class ClusterIT {
    @Parameter
    Access access;

    private static Cluster cluster;
    private BrowserSession session;

    @BeforeParameterizedClassInvocation
    static void start(Access access) throws IOException {
        cluster = Fixtures.cluster(access);
        cluster.put("/app/greeting", "hello");
    }

    @BeforeEach
    void open() {
        session = new BrowserSession(cluster.url(0)).open("cluster");
        access.enter(session);
    }

    @AfterEach
    void close() {
        if (session != null) {
            session.close();
        }
    }

    private Locator row(String text) {
        return session.page().getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText(text));
    }

    @Test
    void rootPageLinksToConsole() {
        session.page().navigate(cluster.url(0) + "/");
        session.link("The console").click();
        session.awaitText("All 3 members are reachable.");
        session.awaitText("started the last election");
        assertThat(row("this member")).containsText("m0");
        session.awaitText("Calls/s by user, highest peaks");
    }

    @Test
    void reportsUnreachableMember() {
        session.awaitText("All 3 members are reachable.");
        cluster.node(2).kill();
        try {
            session.awaitText("m2 is unreachable.");
            session.awaitText("connection failed");
        } finally {
            cluster.restart(2);
        }
        session.awaitText("All 3 members are reachable.");
    }

    @Test
    void reconnectsAfterMemberRestart() {
        try (BrowserSession other = new BrowserSession(cluster.url(1)).open("cluster")) {
            access.enter(other);
            other.awaitText("All 3 members are reachable.");
            cluster.node(1).kill();
            try {
                other.awaitText("This member is not responding.");
            } finally {
                cluster.restart(1);
            }
            other.awaitText("All 3 members are reachable.");
        }
    }

    @Test
    void transfersLeadership() {
        Locator button = session.page().getByText("Make leader").first();
        String name = String.valueOf(button.getAttribute("aria-label")).replaceAll("Make (m\\d) leader", "$1");
        session.button("Make " + name + " leader").click();
        session.confirm("Make leader");
        session.awaitAnnouncement(name + " is the leader.");
        session.awaitText(name + " is the leader.");
        session.awaitText("the leader handed over");
    }

    @Test
    void chartsTheCostsOfAllMembers() {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/<b>\u001b/key"))
                .setValue(ByteString.copyFrom(new byte[1 << 20]))
                .build();
        try (ApiClient other = cluster.client(2)) {
            other.call(EtcdMethods.KV_PUT, put, PutResponse.class);
        }
        Locator costs = session.page().locator("quoin-costs");
        Locator legend = costs.locator(".legend").first();
        assertThat(legend).containsText(access == Access.OPEN ? "(none)" : "root");

        costs.getByLabel("Group by").selectOption("Prefix");
        costs.getByLabel("Measure").selectOption("Received KiB/s");

        assertThat(legend).containsText("/<b>\\u001b/");
        assertThat(costs.locator(".plot canvas")).hasCount(6);
        assertThat(costs.locator(".unasked")).hasCount(0);
        assertThat(costs.locator(".legend").nth(2)).containsText(Pattern.compile("m0.*m1.*m2", Pattern.DOTALL));
        assertThat(costs.locator(".charts"))
                .hasJSProperty(
                        "clientWidth", session.page().locator("quoin-cluster").evaluate("page => page.clientWidth"));
    }

    @Test
    void disarmsAlarm() {
        long member = ((StatusResponse)
                        cluster.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance()))
                .getHeader()
                .getMemberId();
        cluster.call(
                EtcdMethods.MAINTENANCE_ALARM,
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                        .setAlarm(AlarmType.NOSPACE)
                        .setMemberID(member)
                        .build());
        assertThat(session.page().locator(".summary.bad")).containsText("The alarm NOSPACE is active.");
        session.button("Disarm").click();
        session.confirm("Disarm");
        session.awaitAnnouncement("NOSPACE is disarmed.");
        assertThat(session.page().locator(".alarm")).hasCount(0);
        assertThat(session.page().locator(".summary.good")).isVisible();
    }

    @Test
    void compactsStoreAndDownloadsBackup() throws IOException {
        // Other tests compact the shared cluster too.
        long revision = cluster.compact() + 1;
        cluster.put("/app/greeting", "hello");
        session.button("Compact").click();
        session.page().getByLabel("Up to revision").fill(Long.toString(revision));
        session.confirm("Compact");
        String result = String.format(Locale.ROOT, "Compacted up to revision %,d.", revision);
        session.awaitAnnouncement(result);
        session.awaitText(result);
        session.button("Download a backup").click();
        Download file = session.page().waitForDownload(() -> session.confirm("Download"));
        Assertions.assertThat(file.suggestedFilename()).endsWith(".db");
        Assertions.assertThat(Files.size(file.path())).isGreaterThan(4 << 10);
    }

    @Test
    void revokesLease() {
        long lease = grant();
        cluster.call(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("/app/leased"))
                        .setLease(lease)
                        .build());
        session.go("Leases");
        session.awaitText("/app/leased");
        row(Long.toHexString(lease)).getByText("Revoke").click();
        session.confirm("Revoke");
        session.awaitAnnouncement("Lease revoked.");
        assertThat(row(Long.toHexString(lease))).hasCount(0);
    }

    private static long grant() {
        return ((LeaseGrantResponse) cluster.call(
                        EtcdMethods.LEASE_GRANT,
                        LeaseGrantRequest.newBuilder().setTTL(600).build()))
                .getID();
    }

    @Test
    void showsLockHolders() {
        long lease = grant();
        cluster.call(
                EtcdMethods.LOCK_LOCK,
                LockRequest.newBuilder()
                        .setName(ByteString.copyFromUtf8("/locks/backup"))
                        .setLease(lease)
                        .build());
        cluster.put(
                "/registry/leases/kube-system/scheduler", KubernetesObjects.lease("scheduler", "scheduler-on-node-1"));
        session.go("Locks");
        assertThat(row("/locks/backup")).containsText(Long.toHexString(lease));
        assertThat(row("default/scheduler")).containsText("scheduler-on-node-1");
    }

    @Test
    void listsWatchesOfEveryMember() {
        WatchRequest watch = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("/app/greeting")))
                .build();
        try (ApiClient client = cluster.client(2);
                ApiStream stream = client.open(EtcdMethods.WATCH)) {
            stream.send(watch);
            stream.next(WatchResponse.class);
            session.go("Watches");
            assertThat(session.page().locator("section").filter(new Locator.FilterOptions().setHasText("m2")))
                    .containsText("/app/greeting");
        }
    }
}
