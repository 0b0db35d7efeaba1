package dev.quoin.tests.scale.soak;

import static java.nio.file.StandardOpenOption.APPEND;

import dev.quoin.tests.scale.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Collects samples, and updates the output files after each one, so that an aborted run leaves its results. */
final class Recording {
    private final List<Sample> samples = new ArrayList<>();
    private final Path directory;
    private final Path csv;
    private final Duration warmUp;

    Recording(Path directory, Duration warmUp) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.warmUp = warmUp;
        this.csv = Files.writeString(directory.resolve("soak.csv"), row("second,member", resource -> resource.column));
    }

    /** Measures every member. */
    void sample(Cluster cluster, Duration elapsed) throws IOException {
        // The difference between a member's two histograms shows which classes leak.
        String histogram = elapsed.compareTo(warmUp) < 0 ? "-heap-early.txt" : "-heap-late.txt";
        for (int i = 0; i < Cluster.SIZE; i++) {
            String name = Cluster.name(i);
            Sample sample = new Sample(
                    elapsed.toSeconds(), name, Sampler.measure(cluster.member(i), directory.resolve(name + histogram)));
            samples.add(sample);
            String row = row(
                    sample.second() + "," + name,
                    resource -> String.format(Locale.ROOT, "%.2f", sample.value(resource)));
            Files.writeString(csv, row, APPEND);
        }
        Files.writeString(directory.resolve("soak.svg"), Plot.svg(samples, warmUp));
    }

    List<Sample> samples() {
        return List.copyOf(samples);
    }

    private static String row(String start, Function<Resource, String> cell) {
        return Arrays.stream(Resource.values()).map(cell).collect(Collectors.joining(",", start + ",", "\n"));
    }
}
