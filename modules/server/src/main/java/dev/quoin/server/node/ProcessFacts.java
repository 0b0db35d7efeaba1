package dev.quoin.server.node;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.support.ConnectionGuard;
import dev.quoin.net.listen.RefusedHandshakes;
import dev.quoin.node.check.MachineFacts;
import dev.quoin.server.metrics.PrometheusMeters;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Gives the health checks the facts about the volumes, the certificates and the process. Thread-safe. */
final class ProcessFacts implements MachineFacts {
    private final List<Path> directories;
    private final Authenticator authenticator;
    private final PrometheusMeters meters;

    /** False in an embedded member, whose process also has the connections and files of other members. */
    private final boolean ownsProcess;

    private volatile boolean hasCountedDescriptors;

    ProcessFacts(List<Path> directories, Authenticator authenticator, PrometheusMeters meters, boolean ownsProcess) {
        this.directories = directories.stream().map(Path::toAbsolutePath).toList();
        this.authenticator = authenticator;
        this.meters = meters;
        this.ownsProcess = ownsProcess;
    }

    @Override
    public List<VolumeUse> volumes() {
        Map<Object, VolumeUse> byDevice = new LinkedHashMap<>();
        for (Path directory : directories) {
            File file = directory.toFile();
            byDevice.computeIfAbsent(
                    device(directory),
                    _ -> new VolumeUse(directory, file.getTotalSpace() - file.getFreeSpace(), file.getUsableSpace()));
        }
        return List.copyOf(byDevice.values());
    }

    private static Object device(Path directory) {
        try {
            return Files.getAttribute(directory, "unix:dev");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (UnsupportedOperationException e) {
            return directory;
        }
    }

    @Override
    public Optional<DescriptorUse> descriptors() {
        if (!ownsProcess) {
            return Optional.empty();
        }
        double limit = meters.read("process_max_fds");
        double open = meters.read("process_open_fds");
        boolean isKnown = limit > 0 && open > 0;
        // Reading the counts needs a descriptor too.
        if (!isKnown && hasCountedDescriptors) {
            throw new IllegalStateException("cannot count the open files; the process may have reached its limit");
        }
        hasCountedDescriptors = isKnown;
        return isKnown ? Optional.of(new DescriptorUse((long) open, (long) limit)) : Optional.empty();
    }

    @Override
    public Optional<TlsMaterial> tls(Authenticator.Listener listener) {
        return authenticator.tls(listener);
    }

    @Override
    public boolean hasRejectedTlsFiles(Authenticator.Listener listener) {
        return meters.read("quoin_tls_files_faulty", listener.name().toLowerCase(Locale.ROOT)) > 0;
    }

    @Override
    public List<Refusals> refusedHandshakes() {
        return (ownsProcess ? RefusedHandshakes.recent() : List.<RefusedHandshakes.Series>of())
                .stream()
                        .map(series -> new Refusals(
                                series.port(),
                                series.host(),
                                series.reason(),
                                series.count(),
                                Duration.ofNanos(System.nanoTime() - series.lastNanos())))
                        .toList();
    }

    @Override
    public long refusedConnections() {
        return ownsProcess ? ConnectionGuard.CONNECTION_LIMIT.total() : 0;
    }

    @Override
    public long heapExcessBytes() {
        return (long) meters.read("quoin_heap_excess_bytes");
    }
}
