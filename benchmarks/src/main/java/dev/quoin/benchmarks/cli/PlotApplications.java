package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.report.ApplicationPlot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Plots the results of earlier runs of {@code bench applications}. */
@Command(
        name = "plot-applications",
        mixinStandardHelpOptions = true,
        description = "Plots each application's longest pause from the JSON of bench applications.")
final class PlotApplications implements Callable<Integer> {
    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "written with --json; a later file replaces the runs of the same store and incident")
    List<Path> files = List.of();

    @Option(
            names = "--incident",
            split = ",",
            paramLabel = "NAME",
            description = "the incidents to plot, in this order (default: all)")
    List<String> incidents = List.of();

    @Option(names = "--svg", required = true, paramLabel = "FILE", description = "write the plot")
    Path svg = Path.of("");

    @Override
    public Integer call() throws IOException {
        OutputOptions.checkFiles(files, List.of(svg));
        ApplicationPlot plot = new ApplicationPlot();
        for (Path file : files) {
            String text = Files.readString(file);
            try {
                plot.add(text);
            } catch (IOException e) {
                throw new IOException(file + ": " + e.getMessage(), e);
            }
        }
        OutputOptions.write(svg, plot.svg(incidents));
        return 0;
    }
}
