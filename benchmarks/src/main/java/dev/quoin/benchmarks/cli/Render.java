package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.report.JsonReport;
import dev.quoin.benchmarks.report.Report;
import dev.quoin.benchmarks.report.TerminalReport;
import dev.quoin.benchmarks.report.TimePlot;
import dev.quoin.benchmarks.report.TrialRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Renders the report of an earlier run. */
@Command(
        name = "render",
        mixinStandardHelpOptions = true,
        description = "Renders tables and plots from the JSON of an earlier run.")
final class Render implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "written with --json")
    Path file = Path.of("");

    @Option(
            names = "--svg",
            paramLabel = "FILE",
            description = "plot the minutes of cluster, or the periods of sustained")
    @Nullable
    Path svg;

    @Option(
            names = "--figure",
            paramLabel = "NAME",
            description = "the start of a figure's name for --svg (default: all); may be repeated")
    List<String> figures = new ArrayList<>();

    @Option(names = "--without", paramLabel = "LABEL", description = "a server that --svg leaves out; may be repeated")
    List<String> omitted = new ArrayList<>();

    @Mixin
    OutputOptions output = new OutputOptions();

    @Spec
    @Nullable
    CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        output.check(List.of(file));
        Report report = read(file);
        var out = Objects.requireNonNull(spec).commandLine().getOut();
        out.print(TerminalReport.of(report));
        out.flush();
        output.write(report);
        if (svg != null) {
            OutputOptions.write(svg, plot(report));
        }
        return output.checkLosses(
                report, Objects.requireNonNull(spec).commandLine().getErr());
    }

    private String plot(Report report) throws IOException {
        List<TrialRow> runs = report.results().stream()
                .filter(run -> !omitted.contains(run.server()))
                .toList();
        List<String> names = TimePlot.names(runs);
        List<String> selected = figures.stream()
                .flatMap(figure ->
                        names.stream().filter(name -> name.startsWith(figure)).limit(1))
                .toList();
        if (names.isEmpty() || selected.size() < figures.size()) {
            throw new IOException(file + " has these figures over time: " + names);
        }
        return TimePlot.of(runs, figures.isEmpty() ? names : selected);
    }

    /** Reads a JSON report. Error messages include the file name. */
    static Report read(Path file) throws IOException {
        String text = Files.readString(file);
        try {
            return JsonReport.read(text);
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }
}
