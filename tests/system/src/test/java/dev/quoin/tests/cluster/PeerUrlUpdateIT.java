package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests members that cannot be dialed at their registered peer URLs. */
class PeerUrlUpdateIT {
    @TempDir
    Path directory;

    @BeforeEach
    void writeCertificates() throws IOException {
        Authority authority = Authority.named("ca");
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("member").hosts("127.0.0.1").issue().write(directory, "member");
    }

    /** Enables peer TLS in the order of some etcd guides: all URL updates first, and then the restarts. */
    @Test
    void allMembersServeAfterEachUpdateAndRestart() {
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(this::certify).start();
            for (Member member : members.all()) {
                update(members, member, secure(member.gate().url()));
                assertAllServe(members);
            }
            Member last = members.get(2);
            String command = "quoinctl member update " + Long.toHexString(last.id()) + " --peer-urls="
                    + last.gate().url();
            Eventually.until("the warning", () -> members.get(0).timesLogged(command) > 0);
            assertThat(members.get(0).timesLogged(command)).isOne();

            for (Member member : members.all()) {
                member.stop();
                member.spec()
                        .flag("--listen-peer-urls", secure(member.spec().ports().peerUrl()))
                        .flag(
                                "--initial-advertise-peer-urls",
                                secure(member.gate().url()));
                member.start();
                assertAllServe(members);
            }
        }
    }

    /** etcd allows this order. Here, the first member stays out until another one has a certificate. */
    @Test
    void bothSidesNameTheRemedyIfTlsIsEnabledInOnePass() {
        try (Members members = Members.initialMembers(directory, 3)) {
            members.start();
            Member first = members.get(0);
            String url = secure(first.gate().url());
            update(members, first, url);
            first.stop();
            certify(first.spec());
            first.spec()
                    .flag("--listen-peer-urls", secure(first.spec().ports().peerUrl()))
                    .flag("--initial-advertise-peer-urls", url);
            first.launch();

            Eventually.until("the warning of the first member", () -> first.timesLogged("peer runs without TLS") > 0);
            Member second = members.get(1);
            Eventually.until("the warning of its peer", () -> second.timesLogged("needs --peer-cert-file") > 0);
        }
    }

    @Test
    void migratesMemberWithOutdatedUrlOnlyIfItsCertificateFits() {
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());
        ServerProgram etcd = Peer.findOfServedVersion().orElseThrow().server();
        try (Members members = Members.initialMembers(directory, List.of(etcd, etcd, etcd))) {
            members.each(this::certify)
                    .each(spec -> spec.environment("QUOIN_IMPORT_ETCD_DATA", "true"))
                    .start();
            Member moved = members.get(0);
            int closed = Ports.free().peer();
            update(members, moved, "https://127.0.0.2:" + closed);
            assertAllServe(members);
            moved.stop();
            moved.spec().program(ServerProgram.underTest());
            assertThat(moved.spec().command().run("", Eventually.TIMEOUT).errors())
                    .contains("no peer certificate for its registered URLs", "quoinctl member update");

            moved.spec().program(etcd);
            moved.start();
            update(members, moved, "https://127.0.0.1:" + closed);
            assertAllServe(members);
            for (Member member : members.all()) {
                member.stop();
                member.spec().program(ServerProgram.underTest());
                member.start();
                assertAllServe(members);
            }
        }
    }

    private void certify(NodeSpec spec) {
        spec.flag("--peer-cert-file", directory.resolve("member.crt").toString())
                .flag("--peer-key-file", directory.resolve("member.key").toString())
                .flag("--peer-trusted-ca-file", directory.resolve("ca.crt").toString())
                .flag("--peer-client-cert-auth", "true");
    }

    private static void update(Members members, Member member, String url) {
        MemberUpdateRequest update = MemberUpdateRequest.newBuilder()
                .setID(member.id())
                .addPeerURLs(url)
                .build();
        try (MemberClient client = members.leader().client()) {
            client.api().call(EtcdMethods.MEMBER_UPDATE, update, Message.class);
        }
    }

    private static void assertAllServe(Members members) {
        members.all().forEach(member -> Eventually.until(member + " reaches the leader", member::readsLinearizably));
        try (MemberClient client = members.leader().client()) {
            members.requireEqualHashes(client.put("key", "value"));
        }
    }

    private static String secure(String url) {
        return url.replace("http:", "https:");
    }
}
