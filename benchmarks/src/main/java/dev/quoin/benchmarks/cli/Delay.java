package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.server.DelayedLink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs a delaying proxy for the suites, such as in front of a database. */
@Command(
        name = "delay",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Forwards a loopback port to another, with a longer round trip, until it is stopped.")
final class Delay implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "PORT")
    int port;

    @Parameters(index = "1", paramLabel = "TARGET_PORT")
    int target;

    @Parameters(index = "2", paramLabel = "ROUND_TRIP", description = "the added time, such as 2ms")
    Duration roundTrip = Duration.ZERO;

    @Override
    public Integer call() throws IOException, InterruptedException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var _ = new DelayedLink(
                new InetSocketAddress(loopback, port),
                new InetSocketAddress(loopback, target),
                roundTrip.dividedBy(2))) {
            Thread.currentThread().join();
        }
        return 0;
    }
}
