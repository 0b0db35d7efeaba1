package dev.quoin.console.node;

import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.console.web.Guard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Samples this member's {@code /metrics} and keeps the last 10 minutes, so that the console can show rates and
 * latencies as soon as it is opened. Thread-safe.
 */
public final class History implements PageHandler {
    private static final int SECONDS = 10;
    private static final int SAMPLES = 10 * 60 / SECONDS + 1;
    private static final Executor SOON = CompletableFuture.delayedExecutor(SECONDS, TimeUnit.SECONDS);
    private static final Set<String> NAMES = Set.of(
            "etcd_mvcc_range_total",
            "etcd_mvcc_put_total",
            "etcd_mvcc_delete_total",
            "etcd_server_request_duration_seconds_bucket",
            "etcd_disk_wal_fsync_duration_seconds_bucket");

    private final PageHandler metrics;
    private final Deque<Sample> samples = new ArrayDeque<>();

    private record Sample(long millis, Map<String, Double> sums) {}

    private History(PageHandler metrics) {
        this.metrics = metrics;
    }

    /** Starts sampling, for the lifetime of the process. */
    public static History begin(PageHandler metrics) {
        History history = new History(metrics);
        SOON.execute(history::sample);
        return history;
    }

    private void sample() {
        try {
            PageRequest request = new PageRequest("GET", "/metrics", Map.of(), name -> null, Runnable::run);
            metrics.serve(request, page -> {
                if (page.status() == 200) {
                    add(new Sample(System.currentTimeMillis(), MetricSums.sums(page.body(), NAMES)));
                }
            });
        } finally {
            SOON.execute(this::sample);
        }
    }

    private synchronized void add(Sample sample) {
        samples.add(sample);
        if (samples.size() > SAMPLES) {
            samples.remove();
        }
    }

    @Override
    public void serve(PageRequest request, Consumer<Page> response) {
        response.accept(
                request.method().equals("GET")
                        ? Page.of(200, "application/json", Guard.DATA, json())
                        : Page.onlyAllowed("GET"));
    }

    /** Returns the sample times and each metric's values as JSON. The names need no escaping. */
    private synchronized String json() {
        Set<String> names = new TreeSet<>();
        samples.forEach(sample -> names.addAll(sample.sums.keySet()));
        String times =
                samples.stream().map(sample -> Long.toString(sample.millis)).collect(Collectors.joining(","));
        String values = names.stream()
                .map(name -> "\"" + name + "\":["
                        + samples.stream()
                                .map(sample -> Double.toString(sample.sums.getOrDefault(name, 0.0)))
                                .collect(Collectors.joining(","))
                        + "]")
                .collect(Collectors.joining(","));
        return "{\"times\":[" + times + "],\"figures\":{" + values + "}}";
    }
}
