package dev.quoin.core.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.MemberChange.Kind;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that both encodings of a membership change are equivalent and can be converted for etcd. */
class ChangeContextTest {
    private final Store store = store();

    @Test
    void bothEncodingsAreEquivalent() throws Exception {
        for (boolean json : new boolean[] {false, true}) {
            assertThat(ChangeContext.member(ChangeContext.change(Kind.ADD_VOTER, member(5), json)))
                    .isEqualTo(member(5));
            assertThat(ChangeContext.promotes(ChangeContext.promotion(5, json))).isTrue();
            assertThat(ChangeContext.promotes(ChangeContext.change(Kind.ADD_VOTER, member(5), json)))
                    .isFalse();
        }
    }

    @Test
    void convertsBothEncodingsForEtcd() throws Exception {
        String added = "{\"id\":5,\"peerURLs\":[\"http://m5:2380\"],\"isPromote\":false}";
        String promoted = "{\"id\":5,\"peerURLs\":[],\"isPromote\":true}";
        for (boolean json : new boolean[] {false, true}) {
            assertThat(forEtcd(ChangeContext.change(Kind.ADD_VOTER, member(5), json)))
                    .isEqualTo(added);
            assertThat(forEtcd(ChangeContext.promotion(5, json))).isEqualTo(promoted);
        }
        assertThat(forEtcd(new MemberChange(Kind.REMOVE, 5, new byte[0]))).isEmpty();
    }

    /** A proposal from etcd carries no learner limit, so each member uses its own configured limit, as in etcd. */
    @Test
    void usesLocalLimitForLearnerProposedByEtcd() {
        assertThat(apply(2, learnerOfEtcd(1))).isNull();
        assertThat(apply(1, learnerOfEtcd(2))).isEqualTo(MemberVeto.TOO_MANY_LEARNERS);
        assertThat(apply(2, learnerOfEtcd(2))).isNull();
        // A limit in the proposal takes precedence.
        MemberChange limited = ChangeContext.change(Kind.ADD_LEARNER, LearnerLimit.with(member(3), 3), true);
        assertThat(apply(1, limited)).isNull();
    }

    private static MemberChange learnerOfEtcd(long id) {
        String json =
                "{\"id\":" + id + ",\"peerURLs\":[\"http://m" + id + ":2380\"],\"isLearner\":true,\"isPromote\":false}";
        return new MemberChange(Kind.ADD_LEARNER, id, json.getBytes(UTF_8));
    }

    private static String forEtcd(MemberChange change) throws Exception {
        return new String(ChangeContext.forEtcd(change), UTF_8);
    }

    private static Member member(long id) {
        return Member.newBuilder()
                .setID(id)
                .addPeerURLs("http://m" + id + ":2380")
                .build();
    }

    private @Nullable MemberVeto apply(int ownLimit, MemberChange change) {
        StoreTxn txn = store.begin();
        MemberVeto veto = new MemberChanges(ownLimit).apply(txn, change);
        store.commit(txn, store.backend().appliedIndex() + 1);
        return veto;
    }

    private static Store store() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        return Store.open(provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL)));
    }
}
