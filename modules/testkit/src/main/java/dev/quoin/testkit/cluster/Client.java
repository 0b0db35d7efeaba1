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
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    final World world;
    final String name;
    final RandomGenerator random;
    private @Nullable ClusterMember preferredMember;
    private boolean stopped;

    Client(World world, String name) {
        this.world = world;
        this.name = name;
        this.random = world.simulation.random(name);
    }

    /** Starts the next operation, which must call {@link #scheduleNext} when it finishes. */
    abstract void next();

    void start() {
        scheduleNext();
    }

    /** Stops the client from starting further operations. */
    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    long maxPauseMillis() {
        return 40;
    }

    final void scheduleNext() {
        long idle = Math.max(0, world.clientsIdleUntil - world.simulation.now());
        long pause = random.nextLong(1_000_000, maxPauseMillis() * 1_000_000);
        world.simulation.after(Duration.ofNanos(idle + pause), () -> {
            if (!stopped) {
                next();
            }
        });
    }

    /** Chooses the member for the next request, usually the previous one. */
    final @Nullable ClusterMember member() {
        ClusterMember before = preferredMember;
        if (before == null || !before.isReady() || random.nextInt(8) == 0) {
            preferredMember = world.anyReady(random);
        }
        return preferredMember;
    }

    final void forgetMember() {
        preferredMember = null;
    }

    /**
     * Sends a request, and schedules the next operation after the response or a timeout. A late response is still
     * passed to the callback.
     */
    final void send(ClusterMember member, EtcdMethods method, Message request, Consumer<Reply> onReply) {
        world.trace.add(name, () -> "to " + member.name() + ": " + method + " " + Checks.oneLine(request));
        boolean[] finished = new boolean[1];
        member.call(method, request, reply -> {
            world.trace.add(
                    name, () -> "from " + member.name() + ": " + method + " " + reply.code() + " " + reply.text());
            world.checks.require(
                    reply.code() != StatusCode.INTERNAL && reply.code() != StatusCode.UNKNOWN,
                    () -> member.name() + " answered " + method + " with " + reply.code() + " " + reply.text());
            onReply.accept(reply);
            proceed(finished, !reply.isOk());
        });
        world.simulation.after(TIMEOUT, () -> proceed(finished, true));
    }

    private void proceed(boolean[] finished, boolean switchMember) {
        if (!finished[0]) {
            finished[0] = true;
            if (switchMember) {
                forgetMember();
            }
            scheduleNext();
        }
    }
}
