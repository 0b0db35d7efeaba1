package dev.quoin.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.auth.state.AuthRows;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the simple tokens of a member whose users and roles are replaced, as by a snapshot. */
class TokensAfterSnapshotTest {
    private final NodeFixture.SimulatedHome home = new NodeFixture.SimulatedHome();
    private final CloseStack parts = new CloseStack();
    private final AuthParts auth = new StorageParts(NodeFixture.config(), home.environment(), parts).auth;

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
        try (WriteTxn txn = home.backend().begin()) {
            AuthRows.enabled(txn, enabled);
            AuthRows.revision(txn, revision);
            auth.load(txn);
        }
    }
}
