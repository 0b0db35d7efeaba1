package dev.quoin.auth.tls.material;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import java.time.Duration;
import java.util.List;

/**
 * Polls the client-side and peer-side TLS files for changes. Uses a dedicated thread, because reading files may block.
 */
public final class FileWatch implements AutoCloseable {
    /** A change counts as complete if two polls this far apart find the same contents. */
    private static final long SETTLE_NANOS = Duration.ofMillis(100).toNanos();

    private final List<MaterialSource> sources;
    private final long intervalNanos;
    private final Agent agent;

    /** Starts the polling thread. */
    public FileWatch(Host host, List<MaterialSource> sources, Duration interval) {
        this.sources = List.copyOf(sources);
        intervalNanos = interval.toNanos();
        agent = host.startAgent("tls-files", 1, () -> {});
        agent.schedule(intervalNanos, this::poll);
    }

    private void poll() {
        boolean again = false;
        for (MaterialSource source : sources) {
            again |= source.poll();
        }
        agent.schedule(again ? Math.min(SETTLE_NANOS, intervalNanos) : intervalNanos, this::poll);
    }

    @Override
    public void close() {
        agent.close();
    }
}
