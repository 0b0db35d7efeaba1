package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.testkit.auth.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Enables peer TLS in the order of some etcd guides: all URL updates first, and then the restarts. */
class PeerUrlUpdateIT {
    @TempDir
    Path directory;

    @Test
    void allMembersServeAfterEachUpdateAndRestart() throws IOException {
        Authority authority = Authority.named("ca");
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("member").hosts("127.0.0.1").issue().write(directory, "member");
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(spec -> spec.flag(
                                    "--peer-cert-file",
                                    directory.resolve("member.crt").toString())
                            .flag(
                                    "--peer-key-file",
                                    directory.resolve("member.key").toString())
                            .flag(
                                    "--peer-trusted-ca-file",
                                    directory.resolve("ca.crt").toString())
                            .flag("--peer-client-cert-auth", "true"))
                    .start();
            for (Member member : members.all()) {
                MemberUpdateRequest update = MemberUpdateRequest.newBuilder()
                        .setID(member.id())
                        .addPeerURLs(secure(member.gate().url()))
                        .build();
                try (MemberClient client = members.leader().client()) {
                    client.api().call(EtcdMethods.MEMBER_UPDATE, update, Message.class);
                }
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
