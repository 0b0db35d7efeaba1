package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.LoadGenerator;
import dev.quoin.benchmarks.load.LoadShape;
import dev.quoin.benchmarks.load.PhaseResult;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.proc.ProcessUsage;
import dev.quoin.benchmarks.report.DiskRow;
import dev.quoin.benchmarks.server.ServerHome;
import dev.quoin.benchmarks.server.ServerMetrics;
import dev.quoin.benchmarks.server.ServerProcess;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A server that starts empty and is prepared for each workload in turn. Closing it deletes its data. */
final class RunningServer implements AutoCloseable {
    /** A timeout for stalled servers. A healthy server finishes much sooner. */
    private static final Duration FILL_LIMIT = Duration.ofHours(1);

    private final Plan plan;
    private final ServerSpec spec;
    private final GrpcConnector connector;
    private final ServerHome home;
    private final DiskMeter disk = new DiskMeter();
    private ServerProcess process;
    private String token = "";
    private long fillRevisions;
    private @Nullable LoadShape filled;

    RunningServer(Plan plan, ServerSpec spec, GrpcConnector connector) throws IOException {
        this.plan = plan;
        this.spec = spec;
        this.connector = connector;
        home = new ServerHome(spec, plan.folder(), plan.members());
        try {
            connector.token("");
            connector.tls(spec.tls());
            process = ServerProcess.start(home, connector);
        } catch (IOException | RuntimeException e) {
            home.close();
            throw e;
        }
    }

    /** Enables authentication if the plan requires it. */
    void enableUsers() throws IOException {
        if (plan.hasUsers(spec.label())) {
            token = new AuthSetup(process.addresses().getFirst()).enable();
            connector.token(token);
        }
    }

    String label() {
        return spec.label();
    }

    ServerProcess process() {
        return process;
    }

    ServerHome home() {
        return home;
    }

    /** Returns the revision after prefilling. */
    long filledRevision() {
        return 1 + fillRevisions;
    }

    /** Returns the disk activity since the previous workload. */
    DiskRow disk(int round, Workload workload) throws IOException {
        return disk.next(
                round, label(), workload, ServerMetrics.of(home), new ProcessUsage(process.pid()).writeBytes());
    }

    void restart() throws IOException {
        disk.restarted();
        connector.token(token);
        connector.tls(spec.tls());
        process.close();
        process = ServerProcess.start(home, connector);
    }

    /** Writes the keys that a workload needs, unless they exist. Returns true if it wrote them. */
    boolean fill(Workload workload, int round, Measurements measurements) throws IOException {
        LoadShape shape = workload.shape(plan.shape());
        if (!workload.needsData() || filled != null && filled.hasSameData(shape)) {
            return false;
        }
        measurements.progress(round, label(), "filling " + shape.keys() + " keys");
        try (LoadGenerator load = connect(shape)) {
            PhaseResult result = load.fill(FILL_LIMIT);
            fillRevisions += result.requests();
            if (result.errorCount() > 0) {
                throw new IOException(label() + " failed to store all keys: " + result.errors());
            }
        }
        filled = shape;
        return true;
    }

    /** Runs the high-concurrency load before the warm-up, if the plan has one. */
    void keepBusy(Workload workload) throws IOException {
        if (!plan.busy().isZero()) {
            try (LoadGenerator load = connect(workload.shape(plan.shape().busy()))) {
                load.prepare(workload);
                load.run(workload, plan.busy(), Long.MAX_VALUE);
            }
        }
    }

    /** Opens connections with this server's token and TLS setting. */
    LoadGenerator connect(LoadShape shape) throws IOException {
        connector.token(token);
        connector.tls(spec.tls());
        return new LoadGenerator(connector, process.addresses(), shape);
    }

    @Override
    public void close() throws IOException {
        try (home) {
            process.close();
        }
    }
}
