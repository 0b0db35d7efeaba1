package dev.quoin.tests.compat;

import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;

/** Creates member configurations that differ only in the server program. */
public final class Servers {

    private Servers() {}

    /**
     * Returns the configuration of a member that sends watch progress notifications every second. For etcd, the
     * interval is also set under its older name, which etcd 3.5 uses.
     */
    public static NodeSpec spec(ServerProgram program, Ports ports, Path dataDir) {
        NodeSpec spec = NodeSpec.on(ports, program, dataDir);
        if (!program.isQuoin()) {
            spec.environment("ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL", "1s");
        }
        return spec.environment("ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL", "1s");
    }
}
