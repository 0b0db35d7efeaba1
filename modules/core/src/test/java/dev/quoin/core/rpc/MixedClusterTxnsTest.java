package dev.quoin.core.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.quoin.core.auth.rules.Access;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.cluster.MemberVersion;
import dev.quoin.core.cluster.PeerVersions;
import dev.quoin.protocol.auth.User;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MixedClusterTxnsTest {
    private final PeerVersions peers = new PeerVersions();
    private final Rules rules = Rules.empty(true, 1)
            .withUser("root", User.newBuilder().addRoles("root").build(), 2);

    @Test
    void refusesReversedRangeOfOrdinaryUserWhileMemberRunsEtcd() {
        check("ann", "/");
        peers.update(Set.of(2L), Map.of(2L, MemberVersion.read("{\"etcdserver\":\"3.7.1\"}".getBytes(UTF_8))));
        assertThatThrownBy(() -> check("ann", "/")).hasMessageContaining("not above its key");
        assertThatThrownBy(() -> check("ann", "/b")).hasMessageContaining("not above its key");
        check("root", "/");
        List.of("", "\0", "/c").forEach(end -> check("ann", end));
    }

    private void check(String user, String end) {
        RangeRequest.Builder range = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/b"))
                .setRangeEnd(ByteString.copyFromUtf8(end));
        TxnRequest.Builder nested =
                TxnRequest.newBuilder().addFailure(RequestOp.newBuilder().setRequestRange(range));
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(nested))
                .build();
        MixedClusterTxns.check(peers, new Access(rules, Caller.of(user, 2)), txn);
    }
}
