package dev.quoin.tests.scale.benchmark;

import com.google.gson.GsonBuilder;
import dev.quoin.tests.harness.kubernetes.KubernetesPrograms;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The entry point of {@code benchmarks/bench control-plane}. Runs the rounds, and prints the results. */
public final class ControlPlaneBenchmark {
    private static final int FAILED = 1;
    private static final int INVALID = 2;
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(5);

    private final Options options = new Options();
    private final List<Turn.Result> results = new ArrayList<>();
    private final PrintStream out;
    private final PrintStream err;

    // The thread that calls run owns all other fields. It shares these with the shutdown hook.
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile @Nullable WorkDirectory directory;
    private volatile boolean aborted;

    ControlPlaneBenchmark(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** Runs the command, and exits with its exit code. */
    public static void main(String[] arguments) throws InterruptedException {
        ControlPlaneBenchmark benchmark = new ControlPlaneBenchmark(System.out, System.err);
        Runtime.getRuntime().addShutdownHook(new Thread(benchmark::abort, "abort"));
        System.exit(benchmark.run(arguments));
    }

    /** Runs the command, and returns its exit code. Call this only once. */
    int run(String... arguments) throws InterruptedException {
        try {
            CommandLine commandLine = options.commandLine();
            commandLine.parseArgs(arguments);
            if (options.help) {
                commandLine.usage(out);
                return 0;
            }
            options.validate();
            compare();
            return results.stream().allMatch(result -> result.firstFailure().isEmpty()) ? 0 : FAILED;
        } catch (CommandLine.ParameterException | IllegalArgumentException e) {
            err.println("control-plane: " + e.getMessage());
            return INVALID;
        } catch (IOException | UncheckedIOException | IllegalStateException | AssertionError e) {
            // The harness reports a failed start as an AssertionError.
            if (!aborted) {
                err.println("control-plane: " + e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause()));
            }
            return FAILED;
        } finally {
            finished.countDown();
        }
    }

    private void compare() throws IOException, InterruptedException {
        Map<String, Path> programs = options.programs();
        KubernetesPrograms kubernetes = KubernetesPrograms.find()
                .orElseThrow(() -> new IllegalArgumentException("kube-apiserver is not on the PATH"));
        List<Store> stores = programs.entrySet().stream()
                .map(program -> Store.of(program.getKey(), program.getValue()))
                .toList();
        for (int round = 1; round <= options.rounds; round++) {
            for (int i = 0; i < stores.size() && !aborted; i++) {
                // Each round begins with the next store, so that a drift in the machine's speed favors none of them.
                Store store = stores.get((round - 1 + i) % stores.size());
                out.println("Round " + round + " of " + options.rounds + ": " + store.label());
                try (WorkDirectory current = WorkDirectory.in(options.workDirectory)) {
                    directory = current;
                    results.add(Turn.run(round, store, options, kubernetes, current.path()));
                }
                out.println(Report.turn(results.getLast()));
                writeJson(stores);
            }
        }
        if (!aborted) {
            out.print(Report.table(List.copyOf(programs.keySet()), results));
        }
    }

    private void writeJson(List<Store> stores) throws IOException {
        Path file = options.json;
        if (file == null) {
            return;
        }
        Map<String, String> versions = new LinkedHashMap<>();
        stores.forEach(store -> versions.put(store.label(), store.version()));
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("baseline", stores.getFirst().label());
        json.put("versions", versions);
        json.put("processors", Runtime.getRuntime().availableProcessors());
        json.put("idleSeconds", options.idle.toMillis() / 1000.0);
        json.put("earlySeconds", options.early.toMillis() / 1000.0);
        json.put("lateSeconds", options.late.toMillis() / 1000.0);
        json.put("turns", results);
        Files.writeString(file, new GsonBuilder().setPrettyPrinting().create().toJson(json) + "\n");
    }

    /**
     * Kills all child processes and deletes the directory, for example after Ctrl-C. The main thread keeps running
     * during the shutdown and may start another process, so this method repeats until that thread has finished. The
     * timeout applies if that thread is polling a process that was killed.
     */
    private void abort() {
        aborted = true;
        long start = System.nanoTime();
        try {
            do {
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            } while (!finished.await(50, TimeUnit.MILLISECONDS) && System.nanoTime() - start < ABORT_TIMEOUT.toNanos());
            WorkDirectory current = directory;
            if (current != null) {
                current.close();
            }
        } catch (IOException | InterruptedException e) {
            err.println("control-plane: cleanup failed: " + e);
        }
    }
}
