package dev.quoin.core.auth.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.core.auth.state.LiveRules;
import dev.quoin.core.auth.token.TokenOptions;
import dev.quoin.core.auth.token.Tokens;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.auth.User;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests caller identification by a Quoin token, a provider's token and a certificate. */
class AuthenticationTest {
    private static final Identity ALICE = new Identity("alice", Identity.TOKEN);
    private static final Identity CERTIFICATE = new Identity("carol", Identity.CERTIFICATE);

    private final SimHost host = SimHost.alone(1);
    private final Tokens tokens = TokenOptions.SIMPLE.open(host, host.random("token"), true);
    private final Store store = store();
    private LiveRules rules;
    private Authentication authentication;

    private static Store store() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        return Store.open(provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL)));
    }

    @BeforeEach
    void on() {
        try (StoreView view = store.openView()) {
            rules = new LiveRules(view.backend());
            rules.userChanged("alice", User.getDefaultInstance(), 2);
        }
        rules.switched(true, 3);
        authentication = new Authentication(rules, tokens, () -> 98);
    }

    @AfterEach
    void close() {
        tokens.close();
    }

    private static TokenCall call(String header, String value, Identity identity) {
        return new TokenCall(Map.of(header, value), identity);
    }

    @Test
    void identifiesUserByProviderToken() {
        for (int i = 0; i < 3; i++) {
            Caller caller = authentication.of(call("token", "theirs", ALICE));
            assertThat(caller).isEqualTo(Caller.of("alice", 3));
        }
        rules.switched(true, 4);
        assertThat(authentication.of(call("token", "theirs", ALICE))).isEqualTo(Caller.of("alice", 4));
        assertThat(authentication.of(call("token", "theirs", new Identity("bob", "card"))))
                .isEqualTo(Caller.of("bob", 4));
    }

    @Test
    void acceptsOwnTokensAlongsideProviderTokens() {
        String ours = tokens.assign("bob", tokens.generateRandomPart(), 7);
        authentication.of(call("token", "theirs", ALICE));
        assertThat(authentication.of(call("token", ours, Identity.anonymous()))).isEqualTo(Caller.of("bob", 3));
        assertThat(authentication.of(call("authorization", "bearer " + ours, Identity.anonymous())))
                .isEqualTo(Caller.of("bob", 3));
    }

    @Test
    void rejectsUnknownTokenEvenWithCertificate() {
        authentication.of(call("token", "theirs", ALICE));
        for (Identity identity : new Identity[] {Identity.anonymous(), CERTIFICATE}) {
            for (String token : new String[] {"theirs", "nobody's", ""}) {
                assertThatThrownBy(() -> authentication.of(call("token", token, identity)))
                        .isInstanceOf(RequestException.class)
                        .hasMessage(EtcdError.INVALID_AUTH_TOKEN.text());
            }
        }
        assertThat(authentication.of(new TokenCall(Map.of(), CERTIFICATE))).isEqualTo(Caller.of("carol", 3));
    }

    @Test
    void namesProviderUserMissingFromClusterInError() {
        Identity mallory = new Identity("mallory", Identity.TOKEN);
        TokenCall call = call("token", "hers", mallory);
        assertThatThrownBy(() -> authentication.access(call).requireAdmin())
                .hasMessageContaining("no user \"mallory\"");
        assertThatThrownBy(() -> authentication.access(call).requireUser()).hasMessageContaining("no user \"mallory\"");
        assertThatThrownBy(() -> authentication.access(call).requireRead(new byte[] {1}))
                .hasMessageStartingWith(EtcdError.PERMISSION_DENIED.text())
                .hasMessageContaining("no user \"mallory\"");
        authentication.access(call("token", "theirs", ALICE)).requireUser();
        assertThatThrownBy(() -> authentication
                        .access(new TokenCall(Map.of(), CERTIFICATE))
                        .requireRead(new byte[] {1}))
                .hasMessage(EtcdError.PERMISSION_DENIED.text());
    }

    /**
     * A token from an identity provider may resemble a simple token. This member must not treat it as a simple token
     * and wait for its login to be applied.
     */
    @Test
    void doesNotDelayProviderTokenThatResemblesSimpleToken() {
        assertThat(authentication.isTokenAhead(call("token", "abc.99", ALICE))).isFalse();
        assertThat(authentication.isTokenAhead(call("token", "abc.99", Identity.anonymous())))
                .isTrue();
        assertThat(authentication.isTokenAhead(call("token", "abc.98", Identity.anonymous())))
                .isFalse();
    }

    @Test
    void refusesRequestOnOpenStreamAfterProviderTokenExpires() {
        for (EtcdMethods method : List.of(EtcdMethods.WATCH, EtcdMethods.LEASE_KEEP_ALIVE)) {
            TokenCall stream = new TokenCall(method, Map.of("token", "theirs"), ALICE);
            authentication.access(stream).requireUser();
            stream.isExpired = true;
            assertThatThrownBy(() -> authentication.access(stream)).hasMessage(EtcdError.INVALID_AUTH_TOKEN.text());
        }
    }
}
