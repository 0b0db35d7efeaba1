package dev.quoin.tests.kits;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs a kit until its first failure. The arguments are the test class, a pattern for methods, and the result file. */
final class KitRun implements TestExecutionListener {
    static final String PASSED = "passed";
    static final String NOT_CHECKED = "not checked: ";

    private final Path file;
    private String outcome = "no test matches";

    private KitRun(Path file) {
        this.file = file;
    }

    public static void main(String[] arguments) {
        KitRun run = new KitRun(Path.of(arguments[2]));
        PostDiscoveryFilter filter =
                test -> FilterResult.includedIf(test.getDisplayName().matches("(" + arguments[1] + ")\\(.*"));
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(arguments[0]))
                                .filters(filter)
                                .build(),
                        run);
        run.exit(run.outcome);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String message = result.getThrowable().map(Throwable::getMessage).orElse("");
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            exit(message + "\nin " + test.getDisplayName());
        } else if (test.isTest() && !outcome.equals(PASSED)) {
            outcome = result.getStatus() == TestExecutionResult.Status.ABORTED ? NOT_CHECKED + message : PASSED;
        }
    }

    @SuppressWarnings("SystemExitOutsideMain") // the launcher cannot cancel a run
    private void exit(String result) {
        try {
            Files.write(file, result.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.exit(0);
    }
}
