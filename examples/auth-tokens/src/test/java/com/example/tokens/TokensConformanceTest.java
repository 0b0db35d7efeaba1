package com.example.tokens;

import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator.Listener;
import dev.quoin.api.auth.Credentials;
import dev.quoin.testkit.auth.AuthProviderConformance;
import dev.quoin.testkit.auth.LoginCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the conformance kit, which checks that valid credentials are accepted, that invalid ones are rejected, and that
 * users can log in to a running node.
 */
class TokensConformanceTest extends AuthProviderConformance implements LoginCases {
    private static final String TOKENS = "open-sesame alice\n\nswordfish bob\n";

    @Override
    public AuthProvider provider() {
        return new TokensProvider();
    }

    @Override
    public Map<String, String> configuration(Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("tokens"), TOKENS);
        return Map.of("file", file.toString());
    }

    @Override
    public Map<Credentials, String> known(Path folder) {
        return Map.of(shown("open-sesame"), "alice", shown("swordfish"), "bob");
    }

    @Override
    public List<Credentials> strangers(Path folder) {
        return List.of(shown("sesame"), shown("alice"), new Credentials(Listener.PEER, List.of(), "swordfish"));
    }

    @Override
    public Map<Map<String, String>, String> mistakes(Path folder) throws IOException {
        Path missing = folder.resolve("missing");
        Path odd = Files.writeString(folder.resolve("odd"), "one two three\n");
        return Map.of(
                Map.of("file", missing.toString()), missing.toString(), Map.of("file", odd.toString()), odd.toString());
    }

    @Override
    public Optional<FileChange> revocation(Path folder) {
        return Optional.of(() -> Files.writeString(folder.resolve("tokens"), "swordfish bob\n"));
    }

    @Override
    public List<FileChange> damages(Path folder) {
        return List.of(() -> Files.writeString(folder.resolve("tokens"), "open-sesame alice\nsword"));
    }

    private static Credentials shown(String token) {
        return new Credentials(Listener.CLIENT, List.of(), token);
    }
}
