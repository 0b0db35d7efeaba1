package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessMemory;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The member under test. Its CPU time and peak memory are tracked across restarts. */
final class MeasuredMember implements AutoCloseable {
    private final Set<EtcdMethods> called = ConcurrentHashMap.newKeySet();
    private NodeSpec spec;
    private @Nullable Node node;
    private @Nullable Calls calls;
    /** The CPU time of the member's earlier processes. */
    private Duration earlierCpu = Duration.ZERO;

    MeasuredMember(NodeSpec spec) {
        this.spec = spec;
    }

    /** Starts the member unless it is running. */
    void start() {
        if (node == null || !node.isAlive()) {
            close();
            node = spec.launch();
            node.awaitReady(Calls.TIMEOUT);
            calls = connect();
        }
    }

    /** Stops the member. The next start uses another configuration. */
    void replace(NodeSpec other) {
        close();
        spec = other;
    }

    /** Restarts the member after SIGTERM. */
    void restart() {
        earlierCpu = cpu();
        assertThat(node.terminate()).as("exit code after SIGTERM").isIn(0, 143);
        start();
    }

    /** Restarts the member after SIGKILL. */
    void killAndRestart() {
        close();
        start();
    }

    /** Returns the shared connection. */
    Calls calls() {
        return calls;
    }

    /** Returns a new connection. */
    Calls connect() {
        return new Calls(new ApiClient(spec.ports(), Calls.TIMEOUT), called);
    }

    Ports ports() {
        return spec.ports();
    }

    /** Returns the methods that have been called on any connection. */
    Set<EtcdMethods> called() {
        return called;
    }

    boolean isRunning() {
        return node != null && node.isAlive();
    }

    Duration cpu() {
        return isRunning()
                ? earlierCpu.plus(ProcessHandle.of(node.pid())
                        .flatMap(process -> process.info().totalCpuDuration())
                        .orElse(Duration.ZERO))
                : earlierCpu;
    }

    ProcessMemory memory() {
        return new ProcessMemory(node);
    }

    String logTail() {
        return node == null ? "" : node.logTail();
    }

    @Override
    public void close() {
        earlierCpu = cpu();
        if (calls != null) {
            calls.close();
        }
        if (node != null) {
            node.close();
        }
    }
}
