package dev.quoin.testkit.auth;

import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes the provider under test to the kit. If the provider lacks a feature, keep the default method; the tests
 * then check that the feature is absent.
 */
public interface AuthSubject {
    /** Returns the provider under test. */
    AuthProvider provider();

    /**
     * Returns a valid configuration as a map from key to value. If the configuration refers to files, this method also
     * creates them in {@code folder}, which is initially empty.
     */
    Map<String, String> configuration(Path folder) throws IOException;

    /**
     * Returns a map from credentials to the expected user names. The provider must recognize these credentials when it
     * is opened with {@link #configuration}.
     */
    default Map<Credentials, String> known(Path folder) throws IOException {
        return Map.of();
    }

    /**
     * Returns credentials that the provider must not recognize. The kit tests them in addition to its own invalid
     * tokens.
     */
    default List<Credentials> strangers(Path folder) throws IOException {
        return List.of();
    }

    /** Returns a map from user names to the passwords that the provider's {@code passwordCheck} must accept. */
    default Map<String, String> passwords(Path folder) throws IOException {
        return Map.of();
    }

    /** Returns a map from the tokens that the provider's {@code tokenCheck} must accept to their user names. */
    default Map<String, String> checkedTokens(Path folder) throws IOException {
        return Map.of();
    }

    /** Returns a configuration whose server is down or never responds; empty if no check needs a server. */
    default Optional<Map<String, String>> unavailable(Path folder) throws IOException {
        return Optional.empty();
    }

    /** Returns a change that replaces the files with other valid TLS material; empty if the provider reloads none. */
    default Optional<FileChange> renewal(Path folder) {
        return Optional.empty();
    }

    /**
     * Returns a change that replaces the files with valid content under which at least one of the {@link #known}
     * credentials is no longer recognized; empty if the provider does not reload its users or keys.
     */
    default Optional<FileChange> revocation(Path folder) {
        return Optional.empty();
    }

    /** Returns changes that make the files unusable, as a partial or mismatched replacement would. */
    default List<FileChange> damages(Path folder) {
        return List.of();
    }

    /** Returns invalid configurations, each mapped to the file, key or value that the error message must contain. */
    default Map<Map<String, String>, String> mistakes(Path folder) throws IOException {
        return Map.of();
    }

    /** A modification of the provider's files. */
    @FunctionalInterface
    interface FileChange {
        /** Applies the modification. */
        void make() throws IOException;
    }
}
