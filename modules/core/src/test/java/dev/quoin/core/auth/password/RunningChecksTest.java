package dev.quoin.core.auth.password;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningChecksTest {
    private final RunningChecks checks = new RunningChecks();
    private final List<String> results = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void equalLoginSharesARunningCheckWithoutBlockingItsThread(boolean matches) {
        logIn("a", () -> {
            CompletableFuture.runAsync(() -> {
                        logIn("a", () -> !matches);
                        logIn("b", () -> true);
                    })
                    .orTimeout(2, TimeUnit.MINUTES)
                    .join();
            return matches;
        });
        logIn("a", () -> !matches);

        assertThat(results)
                .containsExactly(
                        "b checked true", "a shared " + matches, "a checked " + matches, "a checked " + !matches);
    }

    @Test
    void boundsTheAttachedLogins() {
        logIn("a", () -> {
            for (int i = 0; i <= RunningChecks.MAX_ATTACHED; i++) {
                logIn("a", () -> true);
            }
            return true;
        });

        assertThat(results).filteredOn("a shared true"::equals).hasSize(RunningChecks.MAX_ATTACHED);
        assertThat(results).filteredOn("a checked true"::equals).hasSize(2);
    }

    @Test
    void exceptionReleasesTheAttachedLogins() {
        assertThatIllegalStateException()
                .isThrownBy(() -> logIn("a", () -> {
                    logIn("a", () -> true);
                    throw new IllegalStateException();
                }));
        logIn("a", () -> true);

        assertThat(results).containsExactly("a shared false", "a checked true");
    }

    private void logIn(String key, BooleanSupplier check) {
        checks.runOrAttach(
                key,
                check,
                matches -> results.add(key + " checked " + matches),
                matches -> results.add(key + " shared " + matches));
    }
}
