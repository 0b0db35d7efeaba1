package dev.quoin.benchmarks.server;

import com.google.protobuf.ByteString;
import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.http2.OneCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Polls a server with reads until it responds. */
public final class ReadyProbe {
    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private static final RangeRequest READ =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("ready")).build();

    private final GrpcConnector connector;
    private final InetSocketAddress address;

    /** Creates a probe for the server at the given address. */
    public ReadyProbe(GrpcConnector connector, InetSocketAddress address) {
        this.connector = connector;
        this.address = address;
    }

    /** Waits until the process serves a linearizable read. Throws if the process exits or the timeout expires first. */
    void await(Process process, Duration atMost) throws IOException {
        long end = System.nanoTime() + atMost.toNanos();
        while (process.isAlive() && System.nanoTime() - end < 0) {
            if (isReady()) {
                return;
            }
            try {
                if (process.waitFor(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                    break;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("was still starting when the benchmark was interrupted", e);
            }
        }
        throw new IOException(
                process.isAlive()
                        ? "did not respond within " + atMost.toSeconds() + " s"
                        : "exited with code " + process.exitValue());
    }

    private boolean isReady() throws IOException {
        try {
            return OneCall.make(connector, address, EtcdMethods.KV_RANGE, READ)
                    .get(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .isOk();
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("was still starting when the benchmark was interrupted", e);
        }
    }
}
