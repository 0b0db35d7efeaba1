package dev.quoin.testkit.auth;

import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.PasswordCheck;
import dev.quoin.api.auth.TokenCheck;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Assumptions;

/** Runs one authenticator on a virtual-time host, with its files in a private directory. */
public final class AuthHarness implements AutoCloseable {
    /** Long enough for every provider to reload its files. */
    private static final Duration SOON = Duration.ofMinutes(2);

    private final AuthSubject subject;
    private final Path folder;
    private final SimHost host = SimHost.alone(1);
    private final Authenticator authenticator;

    AuthHarness(AuthSubject subject, Path folder) throws IOException {
        this.subject = subject;
        this.folder = Files.createDirectories(folder.resolve("files"));
        // Set the simulated clock to the real time, because the validity periods of the certificates are based on the
        // real time.
        host.skewWallClock(System.currentTimeMillis() - host.clock().wallMillis());
        authenticator = open(subject.configuration(this.folder));
    }

    /** Opens another authenticator, which the caller must close. */
    Authenticator open(Map<String, String> configuration) {
        AuthContext context = new AuthContext(
                host,
                folder.resolveSibling("data"),
                List.of(URI.create("https://127.0.0.1:2379")),
                List.of(URI.create("https://127.0.0.1:2380")));
        return subject.provider().open(subject.provider().configSpec().read(configuration), context);
    }

    AuthSubject subject() {
        return subject;
    }

    Path folder() {
        return folder;
    }

    Authenticator authenticator() {
        return authenticator;
    }

    List<String> runningAgents() {
        return host.runningAgents();
    }

    /** Returns the name that the authenticator currently gives to each of the credentials. */
    Map<Credentials, String> names(Map<Credentials, String> known) {
        Map<Credentials, String> names = new HashMap<>(known);
        names.replaceAll((credentials, _) -> authenticator.identify(credentials).name());
        return names;
    }

    Map<Credentials, String> known() throws IOException {
        return subject.known(folder);
    }

    /** Returns the known credentials, and aborts a test that would check nothing without them. */
    Map<Credentials, String> requireKnown() throws IOException {
        Map<Credentials, String> known = known();
        Assumptions.assumeFalse(known.isEmpty(), "known() returns no credentials");
        return known;
    }

    /** Advances virtual time until the files have been reloaded. */
    void soon() {
        host.simulation().runFor(SOON);
    }

    @Override
    public void close() {
        authenticator.close();
    }

    /** Runs a check on another thread, and the provider's agents on this one. Fails if it takes 30 s. */
    Identity await(Supplier<CompletionStage<Identity>> check) throws ExecutionException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        try {
            Future<Identity> result = CompletableFuture.supplyAsync(
                            check, Thread.ofPlatform().daemon()::start)
                    .get(30, TimeUnit.SECONDS)
                    .toCompletableFuture();
            while (!result.isDone() && System.nanoTime() - deadline < 0) {
                host.simulation().runFor(Duration.ofMillis(1));
                LockSupport.parkNanos(1_000_000);
            }
            return result.get(0, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("the check did not end, long after its timeout", e);
        }
    }

    PasswordCheck passwordCheck() {
        return authenticator.passwordCheck().orElseThrow(() -> new AssertionError("passwordCheck() is empty"));
    }

    TokenCheck tokenCheck() {
        return authenticator.tokenCheck().orElseThrow(() -> new AssertionError("tokenCheck() is empty"));
    }
}
