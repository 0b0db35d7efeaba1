package dev.quoin.server.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests name completion with the resolver's search list. */
class SearchListTest {
    /** The search list from the {@code resolv.conf} of a Kubernetes pod. */
    private static final SearchList POD = SearchList.of(List.of(
            "# made by the kubelet",
            "search default.svc.cluster.local svc.cluster.local. cluster.local",
            "nameserver 10.96.0.10",
            "options timeout:1 ndots:5"));

    @Test
    void triesSearchDomainsFirstForShortName() {
        assertThat(POD.namesFor("_etcd-server._tcp.etcd"))
                .containsExactly(
                        "_etcd-server._tcp.etcd.default.svc.cluster.local.",
                        "_etcd-server._tcp.etcd.svc.cluster.local.",
                        "_etcd-server._tcp.etcd.cluster.local.",
                        "_etcd-server._tcp.etcd.");
    }

    @Test
    void triesNameWithEnoughDotsFirst() {
        assertThat(POD.namesFor("_etcd-server._tcp.a.b.c.d"))
                .startsWith("_etcd-server._tcp.a.b.c.d.")
                .hasSize(4);
        SearchList usual = SearchList.of(List.of("domain old.test", "search example.test"));
        assertThat(usual.namesFor("_etcd-server._tcp.etcd"))
                .containsExactly("_etcd-server._tcp.etcd.", "_etcd-server._tcp.etcd.example.test.");
    }

    @Test
    void trailingDotMarksFullyQualifiedName() {
        assertThat(POD.namesFor("_etcd-server._tcp.etcd.")).containsExactly("_etcd-server._tcp.etcd.");
        assertThat(SearchList.of(List.of()).namesFor("a")).containsExactly("a.");
    }
}
