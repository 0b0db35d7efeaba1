package dev.quoin.core.auth.password;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Hashes and checks passwords on dedicated threads, because each operation takes tens of milliseconds of CPU time. The
 * queues are bounded and reject tasks when full. Thread-safe.
 */
public final class Passwords implements AutoCloseable {
    private static final int MAX_WAITING = 64;

    private final Bcrypt bcrypt;
    private final List<Agent> agents = new ArrayList<>();
    private final AtomicInteger nextAgent = new AtomicInteger();

    /**
     * Starts the threads.
     *
     * @param random a thread-safe, cryptographically secure generator
     * @param options the cost and the number of threads
     */
    public Passwords(Host host, RandomGenerator random, PasswordOptions options) {
        this.bcrypt = new Bcrypt(random, options.cost());
        for (int i = 0; i < options.threads(); i++) {
            agents.add(host.startAgent("auth-password-" + i, MAX_WAITING, () -> {}));
        }
    }

    /** Returns true if a password exceeds bcrypt's length limit. */
    public static boolean isTooLong(String password) {
        return password.getBytes(UTF_8).length > Bcrypt.MAX_BYTES;
    }

    /** Hashes a password, which must not be too long. Call it on a password thread. */
    public byte[] hash(String password) {
        return bcrypt.hash(password);
    }

    /** Checks a password on a password thread. Takes equally long if the user is unknown and the hash is null. */
    public boolean matches(byte @Nullable [] hash, String password) {
        if (hash == null) {
            bcrypt.dummyCheck(password);
            return false;
        }
        return bcrypt.matches(hash, password);
    }

    public int threads() {
        return agents.size();
    }

    /** Runs a slow task on the password threads. Returns false if the queues are full. */
    public boolean offer(Runnable task) {
        int first = nextAgent.getAndIncrement();
        for (int i = 0; i < agents.size(); i++) {
            if (agents.get(Math.floorMod(first + i, agents.size())).offer(task)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() {
        agents.forEach(Agent::close);
    }
}
