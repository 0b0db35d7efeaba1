package dev.quoin.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.auth.state.AuthRows;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.sim.SimNetwork;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the simple tokens of a member whose users and roles are replaced, as by a snapshot. */
class TokensAfterSnapshotTest {
    private final MemoryBackendProvider backends = new MemoryBackendProvider();
    private final StorageBackend backend = backends.open(
            backends.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Node.tables()));
    private final CloseStack parts = new CloseStack();
    private AuthParts auth;

    @BeforeEach
    void open() {
        SimHost host = SimHost.alone(1);
        MemberInfo member = new MemberInfo(new MemberIdentity(1, 1), "default", List.of(), "3.7.1", 1);
        BackendHome home = new BackendHome() {
            @Override
            public StorageBackend open() {
                return backend;
            }

            @Override
            public Staged stage() {
                throw new UnsupportedOperationException("the test writes the snapshot's rows itself");
            }
        };
        PeerHub peers = new PeerHub(new SimNetwork(host.simulation()).connect(1));
        NodeEnvironment environment = new NodeEnvironment(host, home, peers, List.of());
        auth = new StorageParts(new NodeConfig(member, FeatureOptions.DEFAULT), environment, parts).auth;
    }

    @AfterEach
    void close() {
        parts.close();
    }

    @Test
    void tokensWorkIfTheSnapshotEnablesAuthentication() {
        load(false, 3);
        load(true, 3);

        assertThat(auth.tokens.validate(auth.tokens.assign("ann", "secret", 9), 3))
                .isNotNull();
    }

    @Test
    void tokensSurviveOnlyASnapshotWithoutAuthChanges() {
        load(true, 3);
        String token = auth.tokens.assign("ann", "secret", 9);

        load(true, 3);
        assertThat(auth.tokens.validate(token, 3)).isNotNull();
        load(true, 4);
        assertThat(auth.tokens.validate(token, 4)).isNull();
    }

    private void load(boolean enabled, long revision) {
        try (WriteTxn txn = backend.begin()) {
            AuthRows.enabled(txn, enabled);
            AuthRows.revision(txn, revision);
            auth.load(txn);
        }
    }
}
