package dev.quoin.junit;

import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.backend.rocksdb.RocksdbBackendProvider;
import dev.quoin.consensus.raft.runtime.RaftProvider;
import dev.quoin.testkit.auth.LoginCases;
import dev.quoin.testkit.consensus.EngineUnderTest;
import dev.quoin.testkit.consensus.NodeCases;
import dev.quoin.testkit.storage.NodeTests;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the conformance tests that need a running node. The modules of the built-in plugins cannot run these tests
 * themselves.
 */
class KitsOnNodeTest {
    @Nested
    class OfABackend implements NodeTests {
        @TempDir
        private Path folder;

        @Override
        public StorageBackendProvider provider() {
            return new RocksdbBackendProvider();
        }

        @Override
        public Path folder() {
            return folder;
        }
    }

    @Nested
    class OfAnEngine implements NodeCases {
        @Override
        public EngineUnderTest engine() {
            return new EngineUnderTest(new RaftProvider(), Map.of("snapshot-count", "20"));
        }
    }

    @Nested
    class OfAuthentication implements LoginCases {
        @Override
        public AuthProvider provider() {
            return new OneToken();
        }

        @Override
        public Map<String, String> configuration(Path folder) {
            return Map.of();
        }

        @Override
        public Map<Credentials, String> known(Path folder) {
            return Map.of(new Credentials(Authenticator.Listener.CLIENT, List.of(), OneToken.TOKEN), "alice");
        }
    }

    /** An authentication provider that accepts a single token. */
    public static final class OneToken implements AuthProvider {
        static final String TOKEN = "open-sesame";

        @Override
        public String name() {
            return "one-token";
        }

        @Override
        public String description() {
            return "Knows one token";
        }

        @Override
        public ConfigSpec configSpec() {
            return ConfigSpec.none();
        }

        @Override
        public Authenticator open(ConfigValues config, AuthContext context) {
            return new Authenticator() {
                @Override
                public Optional<TlsMaterial> tls(Listener listener) {
                    return Optional.empty();
                }

                @Override
                public Identity identify(Credentials credentials) {
                    return TOKEN.equals(credentials.token())
                            ? new Identity("alice", Identity.TOKEN)
                            : Identity.anonymous();
                }

                @Override
                public void close() {}
            };
        }
    }
}
