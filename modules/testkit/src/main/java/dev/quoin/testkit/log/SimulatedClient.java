package dev.quoin.testkit.log;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.testkit.host.Simulation;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A member's connection to a simulated log. */
final class SimulatedClient implements SharedLog {
    private static final int INBOX = 1024;
    private static final long PATIENCE = 400_000_000;
    private static final Duration MOST_DELAY = Duration.ofSeconds(2);
    private static final int ODDS = 100;

    private final Simulation simulation;
    private final RandomGenerator random;

    private final String identity;
    private final HeldAppends held;
    private final BooleanSupplier reached;
    private final Agent agent;
    private final Set<Request<?>> open = new LinkedHashSet<>();
    private SharedLog log;
    private boolean closed;

    /** True if the next read must report a broken connection. */
    private boolean reset;

    SimulatedClient(
            Simulation simulation,
            RandomGenerator random,
            SharedLog log,
            String identity,
            HeldAppends held,
            Host host,
            BooleanSupplier reached) {
        this.simulation = simulation;
        this.random = random;
        this.log = log;
        this.identity = identity;
        this.held = held;
        this.reached = reached;
        this.agent = host.startAgent("log-client", INBOX, () -> {});
    }

    /** A call that completes exactly once, with whichever outcome occurs first. */
    private final class Request<T> implements Completion<T> {
        private final Completion<T> done;

        Request(Completion<T> done) {
            this.done = done;
            open.add(this);
        }

        @Override
        public void done(T result) {
            simulation.after(way(), () -> {
                if (!reached.getAsBoolean()) {
                    lost();
                } else if (open.remove(this)) {
                    done.done(result);
                }
            });
        }

        @Override
        public void failed(ClusterException cause) {
            if (open.remove(this)) {
                done.failed(cause);
            }
        }

        /** Drops the response, so that the client times out. */
        void lost() {
            agent.schedule(PATIENCE, () -> failed(Reason.TIMEOUT, "the log did not respond"));
        }

        void failed(Reason reason, String why) {
            failed(new ClusterException(reason, why));
        }
    }

    /** Breaks the connection. Requests that are still in transit arrive at the next log. */
    void reconnect(SharedLog next) {
        log = next;
        reset = true;
        List.copyOf(open).forEach(request -> request.failed(Reason.TIMEOUT, "the connection was reset"));
    }

    private Duration way() {
        return Duration.ofNanos(random.nextLong(200_000, 1_500_000));
    }

    private <T> @Nullable Request<T> begin(Completion<T> done) {
        if (closed) {
            done.failed(new ClusterException(Reason.STOPPED, "the log client is closed"));
            return null;
        }
        return new Request<>(done);
    }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public void append(long known, List<byte[]> records, Completion<Long> done) {
        appendAnchored(known, new byte[0], records, done);
    }

    @Override
    public void appendAnchored(long known, byte[] anchor, List<byte[]> records, Completion<Long> done) {
        appendAndRead(known, anchor, records, new Completion<>() {
            @Override
            public void done(LogBatch end) {
                done.done(end.last());
            }

            @Override
            public void failed(ClusterException cause) {
                done.failed(cause);
            }
        });
    }

    @Override
    public void appendAndRead(long known, byte[] anchor, List<byte[]> records, Completion<LogBatch> done) {
        Request<LogBatch> request = begin(done);
        if (request != null) {
            simulation.after(way(), () -> {
                if (reached.getAsBoolean()) {
                    arrive(known, anchor, List.copyOf(records), request);
                } else {
                    request.failed(Reason.IO, "the log is unreachable");
                }
            });
        }
    }

    private void arrive(long known, byte[] anchor, List<byte[]> records, Request<LogBatch> request) {
        if (held.offer(records, () -> log.appendAnchored(known, anchor, records, new Ignored()))) {
            request.lost();
            return;
        }
        switch (random.nextInt(ODDS)) {
            case 0 -> {
                // Appended, but never acknowledged.
                request.lost();
                log.appendAnchored(known, anchor, records, new Ignored());
            }
            case 1 -> {
                // Delayed in transit, possibly until after the process has exited.
                request.lost();
                Duration delay = Duration.ofNanos(random.nextLong(MOST_DELAY.toNanos()));
                simulation.after(delay, () -> log.appendAnchored(known, anchor, records, new Ignored()));
            }
            case 2, 3, 4, 5 -> {
                int half = records.size() / 2;
                if (half > 0) {
                    log.appendAnchored(known, anchor, records.subList(0, half), new Ignored());
                }
                simulation.after(
                        way(),
                        () -> log.appendAndRead(
                                known, anchor, records.subList(half, records.size()), new Rest(request)));
            }
            default -> log.appendAndRead(known, anchor, records, request);
        }
    }

    @Override
    public void read(long after, int maxBytes, Completion<LogBatch> done) {
        Request<LogBatch> request = begin(done);
        if (request != null && reset) {
            reset = false;
            request.failed(Reason.IO, "the connection was reset");
        } else if (request != null) {
            SharedLog connection = log;
            simulation.after(way(), () -> connection.read(after, maxBytes, request));
            agent.schedule(PATIENCE, () -> watch(request));
        }
    }

    /** Fails a waiting read once the connection is lost. */
    private void watch(Request<LogBatch> request) {
        if (!open.contains(request)) {
            return;
        }
        if (reached.getAsBoolean()) {
            agent.schedule(PATIENCE, () -> watch(request));
        } else {
            request.failed(Reason.IO, "the log is unreachable");
        }
    }

    @Override
    public void trim(long upTo, Completion<Long> done) {
        Request<Long> request = begin(done);
        if (request != null) {
            simulation.after(way(), () -> {
                if (reached.getAsBoolean()) {
                    log.trim(upTo, request);
                } else {
                    request.failed(Reason.IO, "the log is unreachable");
                }
            });
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            agent.close();
            List.copyOf(open).forEach(request -> request.failed(Reason.STOPPED, "the log client is closed"));
        }
    }

    /** Completes the second part of an append. If that part is refused, the first may still be stored. */
    private record Rest(Request<LogBatch> request) implements Completion<LogBatch> {
        @Override
        public void done(LogBatch position) {
            request.done(position);
        }

        @Override
        public void failed(ClusterException cause) {
            request.failed(Reason.TIMEOUT, String.valueOf(cause.getMessage()));
        }
    }

    /** Discards the result. */
    private record Ignored() implements Completion<Long> {
        @Override
        public void done(Long position) {
            // The result is not needed.
        }

        @Override
        public void failed(ClusterException cause) {
            // The result is not needed.
        }
    }
}
