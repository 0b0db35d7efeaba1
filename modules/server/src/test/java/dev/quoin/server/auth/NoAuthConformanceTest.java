package dev.quoin.server.auth;

import dev.quoin.api.auth.AuthProvider;
import dev.quoin.testkit.auth.AuthProviderConformance;
import java.nio.file.Path;
import java.util.Map;

/** Runs the conformance kit against the provider that disables authentication. */
final class NoAuthConformanceTest extends AuthProviderConformance {
    @Override
    public AuthProvider provider() {
        return new NoAuthProvider();
    }

    @Override
    public Map<String, String> configuration(Path dir) {
        return Map.of();
    }
}
