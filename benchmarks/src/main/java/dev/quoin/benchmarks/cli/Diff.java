package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.report.TwoRuns;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Compares two earlier runs, taking their measurement noise into account. */
@Command(
        name = "diff",
        mixinStandardHelpOptions = true,
        description = "Compares two earlier runs of the same servers and workloads, such as those of two commits.")
final class Diff implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "BEFORE", description = "written with --json")
    Path before = Path.of("");

    @Parameters(index = "1", paramLabel = "AFTER", description = "written with --json")
    Path after = Path.of("");

    @Spec
    @Nullable
    CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        String tables = TwoRuns.compare(Render.read(before), Render.read(after));
        if (tables.isEmpty()) {
            throw new IOException(before + " and " + after + " have no server and workload in common");
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.print(tables);
        out.flush();
        return 0;
    }
}
