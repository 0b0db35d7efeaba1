package dev.quoin.tests.scale.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.ProcessMemory;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures a member from outside, with {@code /proc} and {@code jcmd}. The member must not be paused. */
final class Sampler {
    private static final double MIB = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private Sampler() {}

    /**
     * Measures all resources. This causes a full garbage collection in the member.
     *
     * @param histogram the file to write the member's class histogram to
     */
    static Map<Resource, Double> measure(Node member, Path histogram) throws IOException {
        assertThat(member.isAlive())
                .as(() -> "the member is running; its log ends with:\n" + member.logTail())
                .isTrue();
        Path process = Path.of("/proc", Long.toString(member.pid()));
        Map<Resource, Double> values = new EnumMap<>(Resource.class);
        // Read this before the collection, which shrinks the heap.
        values.put(Resource.RESIDENT, (double) new ProcessMemory(member).residentMib());
        Path data = member.spec().dataDir().toRealPath();
        Map<Boolean, Long> descriptors = list(process.resolve("fd")).stream()
                .flatMap(descriptor -> target(descriptor).stream())
                .collect(Collectors.partitioningBy(
                        file -> file.startsWith(data) && !file.toString().endsWith(" (deleted)"),
                        Collectors.counting()));
        values.put(Resource.DATA_FILES, (double) descriptors.get(true));
        values.put(Resource.OTHER_DESCRIPTORS, (double) descriptors.get(false));
        values.put(Resource.THREADS, (double) list(process.resolve("task")).size());
        values.put(Resource.DISK, size(data.toFile()) / MIB);
        String classes = classHistogram(member);
        Files.writeString(histogram, classes);
        values.put(Resource.HEAP, liveBytes(classes) / MIB);
        return values;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    /** Returns the file that a descriptor refers to, or empty if the member has just closed it. */
    private static Optional<Path> target(Path descriptor) {
        try {
            return Optional.of(Files.readSymbolicLink(descriptor));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Uses {@link File}, which reports a length of 0 for a file that the member has just deleted. */
    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(Sampler::size).sum();
    }

    private static String classHistogram(Node member) {
        return new Command(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-J-XX:+UseSerialGC",
                        "-J-Dsun.tools.attach.attachTimeout=" + TIMEOUT.toMillis(),
                        Long.toString(member.pid()),
                        "GC.class_histogram"))
                .run("", TIMEOUT)
                .expectSuccess()
                .text();
    }

    /** Sums the rows "rank: instances bytes class", except the filler objects that cover uncompacted garbage. */
    private static long liveBytes(String histogram) {
        long bytes = histogram
                .lines()
                .map(line -> line.strip().split(" +"))
                .filter(row -> row.length >= 4 && row[0].matches("\\d+:") && !row[3].contains("jdk.internal.vm.Filler"))
                .mapToLong(row -> Long.parseLong(row[2]))
                .sum();
        assertThat(bytes).as("live bytes in:\n%s", histogram).isPositive();
        return bytes;
    }
}
