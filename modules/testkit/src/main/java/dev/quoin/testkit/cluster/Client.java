package dev.quoin.testkit.cluster;

import com.google.protobuf.Message;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.method.EtcdMethods;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A simulated client. It runs one operation at a time, with pauses, and stays with one member for a while. */
abstract class Client {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    final World world;
    final String name;
    final RandomGenerator random;
    private @Nullable ClusterMember favourite;
    private boolean stopped;

    Client(World world, String name) {
        this.world = world;
        this.name = name;
        this.random = world.simulation.random(name);
    }

    /** Starts the next operation, which must call {@link #rest} when it finishes. */
    abstract void next();

    void start() {
        rest();
    }

    /** Stops the client from starting further operations. */
    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    long mostPauseMillis() {
        return 40;
    }

    final void rest() {
        long idle = Math.max(0, world.clientsIdleUntil - world.simulation.now());
        long pause = random.nextLong(1_000_000, mostPauseMillis() * 1_000_000);
        world.simulation.after(Duration.ofNanos(idle + pause), () -> {
            if (!stopped) {
                next();
            }
        });
    }

    /** Chooses the member for the next request, usually the previous one. */
    final @Nullable ClusterMember member() {
        ClusterMember before = favourite;
        if (before == null || !before.isReady() || random.nextInt(8) == 0) {
            favourite = world.anyReady(random);
        }
        return favourite;
    }

    final void forgetMember() {
        favourite = null;
    }

    /**
     * Sends a request and continues after the response or a timeout. A late response is still passed to the callback.
     */
    final void ask(ClusterMember member, EtcdMethods method, Message request, Consumer<Reply> answer) {
        world.trace.add(name, () -> "to " + member.name() + ": " + method + " " + Checks.oneLine(request));
        boolean[] over = new boolean[1];
        member.call(method, request, reply -> {
            world.trace.add(
                    name, () -> "from " + member.name() + ": " + method + " " + reply.code() + " " + reply.text());
            world.checks.require(
                    reply.code() != StatusCode.INTERNAL && reply.code() != StatusCode.UNKNOWN,
                    () -> member.name() + " answered " + method + " with " + reply.code() + " " + reply.text());
            answer.accept(reply);
            proceed(over, !reply.isOk());
        });
        world.simulation.after(PATIENCE, () -> proceed(over, true));
    }

    private void proceed(boolean[] over, boolean elsewhere) {
        if (!over[0]) {
            over[0] = true;
            if (elsewhere) {
                forgetMember();
            }
            rest();
        }
    }
}
