package dev.quoin.tools.check;

import dev.quoin.tools.kit.KitEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a kit in a JVM of its own, so that a plugin that crashes, exits or hangs becomes a failure in the report. */
final class KitProcess {
    private final String plugin;
    private final Report report;
    private final String ifUntested;
    private String running = "startup";
    private boolean tested;
    private boolean finished;

    KitProcess(String plugin, Report report) {
        this(plugin, report, "no test ran");
    }

    /** Creates a process that reports the given reason if no test runs. */
    KitProcess(String plugin, Report report, String ifUntested) {
        this.plugin = plugin;
        this.report = report;
        this.ifUntested = ifUntested;
    }

    /** Starts a {@link KitRunner}, reports its results, and appends its other output to the log. */
    void run(ProcessBuilder jvm, Duration timeout, Path log) throws IOException {
        Process process = jvm.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Thread stop = new Thread(() -> kill(process));
        Runtime.getRuntime().addShutdownHook(stop);
        CompletableFuture<Boolean> timedOut =
                new CompletableFuture<Boolean>().completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
        timedOut.thenRun(() -> kill(process));
        try (BufferedReader lines = process.inputReader();
                Writer other = Files.newBufferedWriter(log, StandardOpenOption.APPEND)) {
            for (String line; !finished && (line = lines.readLine()) != null; ) {
                Optional<KitEvent> event = KitEvent.parse(line);
                if (event.isPresent()) {
                    accept(event.get());
                } else {
                    other.write(line + "\n");
                }
            }
        } finally {
            timedOut.complete(false);
        }
        int status = process.onExit().join().exitValue();
        if (!finished) {
            String end =
                    timedOut.join() ? "the kit exceeded --timeout-minutes" : "the JVM exited with status " + status;
            report.failed(plugin + ": " + running, end);
            report.notChecked(plugin + ": the rest of the kit", end);
        } else if (!tested) {
            report.kitNotRun(plugin, ifUntested);
        }
    }

    private void accept(KitEvent event) {
        String check = plugin + ": " + event.test();
        switch (event.type()) {
            case STARTED -> running = event.test();
            case PASSED -> report.passed(check);
            case FAILED -> report.failed(check, event.reason());
            case NOT_CHECKED -> report.notChecked(check, event.reason());
            case KIT_NOT_RUN -> report.kitNotRun(check, event.reason());
            case FINISHED -> finished = true;
        }
        tested |= event.type() == KitEvent.Type.PASSED || event.type() == KitEvent.Type.FAILED;
    }

    /** Kills the parent first, so that it cannot replace the children. */
    private static void kill(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
