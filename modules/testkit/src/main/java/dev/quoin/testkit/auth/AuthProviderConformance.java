package dev.quoin.testkit.auth;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The conformance kit for authentication providers. Extend it and supply the provider under test. The tests are in the
 * implemented interfaces, grouped by topic; {@code docs/spi/authentication.md} specifies the rules.
 */
public abstract class AuthProviderConformance
        implements AuthSubject,
                OpeningCases,
                IdentityCases,
                CheckCases,
                MaterialCases,
                ReloadCases,
                RevocationCases,
                SecretCases,
                LoginCases {
    @TempDir
    private Path folder;

    private AuthHarness harness;

    /** Constructor for subclasses. */
    @SuppressWarnings("NullAway.Init") // JUnit calls open before each test
    protected AuthProviderConformance() {}

    @Override
    public AuthHarness harness() {
        return harness;
    }

    @BeforeEach
    void open() throws IOException {
        harness = new AuthHarness(this, folder);
    }

    @AfterEach
    void close() {
        harness.close();
    }
}
