package dev.quoin.tests.scale.limits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * Runs and measures steps. Each row is appended to the table file at once, and a failed step does not stop the rest.
 */
final class Steps {
    private static final String HEADER =
            "| Step | Wall [s] | Member CPU [s] | Peak RSS [MiB] | Result |\n|---|---|---|---|---|";

    private final MeasuredMember member;
    private final Pattern selection;
    private final Path table;
    private final List<Throwable> failures = new ArrayList<>();
    private boolean skippedAny;

    /** Starts a table with the given title. Only the steps whose whole name matches {@code selection} will run. */
    Steps(MeasuredMember member, Pattern selection, Path table, String title) throws IOException {
        this.member = member;
        this.selection = selection;
        this.table = table;
        append("\n" + title + "\n\n" + HEADER);
    }

    /** Runs a step if it is selected. The step returns a short description of its result. */
    void run(String name, Callable<String> step) throws IOException {
        if (selection.matcher(name).matches()) {
            measure(name, step);
        } else {
            skippedAny = true;
        }
    }

    /** Runs a step that other steps depend on. If it fails, the run ends. */
    void runAlways(String name, Callable<String> step) throws IOException {
        measure(name, step);
        assertAllPassed();
    }

    private void measure(String name, Callable<String> step) throws IOException {
        member.start();
        member.memory().resetPeak();
        Duration cpuBefore = member.cpu();
        long began = System.nanoTime();
        String result;
        try {
            result = step.call();
        } catch (Exception | AssertionError e) {
            failures.add(new AssertionError(
                    "step " + name + " failed; the member's log ends with:\n" + member.logTail(), e));
            String message = e.toString().replaceAll("[\\s|]+", " ");
            result = "FAILED: " + message.substring(0, Math.min(message.length(), 300));
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        String usage = member.isRunning()
                ? String.format(
                        Locale.ROOT,
                        "%.2f | %d",
                        member.cpu().minus(cpuBefore).toMillis() / 1e3,
                        member.memory().peakMib())
                : "exited | exited";
        append(String.format(Locale.ROOT, "| %s | %.2f | %s | %s |", name, seconds, usage, result));
    }

    boolean skippedAny() {
        return skippedAny;
    }

    /** Fails if any step has failed. */
    void assertAllPassed() {
        if (!failures.isEmpty()) {
            AssertionError error =
                    new AssertionError(failures.size() + " steps failed; see " + table, failures.getFirst());
            failures.stream().skip(1).forEach(error::addSuppressed);
            throw error;
        }
    }

    private void append(String text) throws IOException {
        System.out.println(text);
        Files.writeString(table, text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
