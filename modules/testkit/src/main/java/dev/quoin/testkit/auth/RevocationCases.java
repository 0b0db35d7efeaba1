package dev.quoin.testkit.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.quoin.api.auth.Credentials;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests which users a provider identifies while its files change. */
@Rule("While the files are unusable, a provider must keep its old state, and it must load them once they "
        + "are valid.")
interface RevocationCases extends AuthCases {
    @Test
    @Rule("A provider that reloads its files must stop identifying revoked credentials.")
    default void revokedCredentialsBecomeAnonymous() throws IOException {
        AuthSubject.FileChange revocation = requiredRevocation();
        Map<Credentials, String> known = harness().known();
        harness().soon();
        assertThat(harness().names(known)).isEqualTo(known);
        revocation.make();
        harness().soon();
        assertThat(harness().names(known)).as("the users after the revocation").containsValue("");
    }

    @Test
    default void unusableFilesKeepTheUsersUntilTheyAreValid() throws IOException {
        AuthSubject.FileChange revocation = requiredRevocation();
        Map<Credentials, String> known = harness().known();
        DirectoryImage valid = DirectoryImage.read(harness().folder());
        List<AuthSubject.FileChange> damages =
                new ArrayList<>(harness().subject().damages(harness().folder()));
        damages.add(() -> DirectoryImage.remove(harness().folder()));
        for (AuthSubject.FileChange damage : damages) {
            damage.make();
            harness().soon();
            assertThat(harness().names(known))
                    .as("the users while the files are unusable")
                    .isEqualTo(known);
        }
        valid.write(harness().folder());
        revocation.make();
        harness().soon();
        assertThat(harness().names(known))
                .as("the users after a later revocation")
                .containsValue("");
    }

    @Test
    @Rule("identify must work on any thread, also during a reload.")
    default void usersStayKnownDuringReloads() throws Exception {
        requiredRevocation();
        Map<Credentials, String> known = harness().known();
        AtomicBoolean done = new AtomicBoolean();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> requests = thread.submit(() -> {
                do {
                    assertThat(harness().names(known)).isEqualTo(known);
                } while (!done.get());
            });
            try {
                for (int i = 0; i < 10; i++) {
                    harness().soon();
                }
            } finally {
                done.set(true);
            }
            requests.get();
        }
    }

    private AuthSubject.FileChange requiredRevocation() {
        return harness()
                .subject()
                .revocation(harness().folder())
                .orElseGet(() -> abort("reloading of users was not checked, because revocation() is empty"));
    }
}
