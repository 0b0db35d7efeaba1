package dev.quoin.core.auth.password;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Hashes and checks passwords on dedicated threads, because each operation takes tens of milliseconds of CPU time. The
 * queues are bounded and reject tasks when full. Thread-safe.
 */
public final class Passwords implements AutoCloseable {
    private static final int MAX_WAITING = 64;

    private final Bcrypt bcrypt;
    private final PasswordCache cache;
    private final Meters.Counter bcryptChecks;
    private final RunningChecks running = new RunningChecks();

    /** The fingerprints of credentials that have failed. A later failure may overwrite one. */
    private final AtomicIntegerArray failures = new AtomicIntegerArray(1024);

    private volatile boolean hasFailures;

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
        this.cache = new PasswordCache(random, host.clock(), agents.getFirst());
        this.bcryptChecks = host.meters()
                .counter("quoin_auth_bcrypt_checks_total", "Passwords that were checked with bcrypt, not from memory.");
    }

    /** Returns true if a password exceeds bcrypt's length limit. */
    public static boolean isTooLong(String password) {
        return password.getBytes(UTF_8).length > Bcrypt.MAX_BYTES;
    }

    /** Hashes a password, which must not be too long. Call it on a password thread. */
    public byte[] hash(String password) {
        return bcrypt.hash(password);
    }

    /** Checks a password on a password thread. A mismatch takes equally long if the user is unknown and has no hash. */
    public boolean matches(byte @Nullable [] hash, String password, boolean mayUseCache) {
        byte[] mac = cache.mac(hash == null ? new byte[0] : hash, password);
        if (hash == null) {
            bcryptChecks.increment();
            bcrypt.dummyCheck(password);
            return false;
        }
        if (mayUseCache && cache.contains(hash, mac)) {
            return true;
        }
        bcryptChecks.increment();
        boolean matches = bcrypt.matches(hash, password);
        cache.checked(hash, mac, matches);
        return matches;
    }

    /**
     * Like {@link #matches} with the cache, unless another thread is checking the same credentials. This method then
     * returns at once, and that thread passes its result to {@code onShared}, which must not throw.
     */
    public void matchOrShare(
            String user,
            byte @Nullable [] hash,
            String password,
            Consumer<Boolean> onChecked,
            Consumer<Boolean> onShared) {
        ByteString mac = ByteString.copyFrom(cache.mac(hash == null ? new byte[0] : hash, password));
        running.runOrAttach(List.of(user, mac), () -> matches(hash, password, true), onChecked, onShared);
    }

    /** Returns true if a password is known to match, and false if a check must decide. Never blocks. */
    public boolean isRemembered(byte[] hash, String password) {
        // The length bounds the time on an event loop.
        return password.length() <= Bcrypt.MAX_BYTES && cache.tryGuess(hash, password);
    }

    /** Records whether a login has failed, for {@link #hasFailed}. */
    public void recordLogin(String user, String password, boolean isWrong) {
        int fingerprint = fingerprint(user, password);
        if (isWrong) {
            failures.set(Math.floorMod(fingerprint, failures.length()), fingerprint);
            hasFailures = true;
        } else {
            failures.compareAndSet(Math.floorMod(fingerprint, failures.length()), fingerprint, 0);
        }
    }

    /** Returns true if the last login with these credentials is known to have failed. Use it only to order logins. */
    public boolean hasFailed(String user, String password) {
        // A password thread has loaded the HMAC's classes before the first failure, so an event loop never does.
        if (!hasFailures) {
            return false;
        }
        int fingerprint = fingerprint(user, password);
        return failures.get(Math.floorMod(fingerprint, failures.length())) == fingerprint;
    }

    private int fingerprint(String user, String password) {
        return ByteBuffer.wrap(cache.mac((user + "\0").getBytes(UTF_8), password))
                .getInt();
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
