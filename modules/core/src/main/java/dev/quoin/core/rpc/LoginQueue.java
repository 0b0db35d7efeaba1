package dev.quoin.core.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.host.Clock;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.transport.Call;
import dev.quoin.core.auth.password.Passwords;
import dev.quoin.core.caller.Hosts;
import dev.quoin.core.response.CallQueue;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.FairQueue;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets logins wait for the password threads. A flood of wrong passwords shares the turns with the other logins, and
 * loses its own logins first if the queue is full. Thread-safe.
 *
 * <p>Invariant: a login waits only while a worker is running or queued, so the queue needs no timer.
 */
public final class LoginQueue {
    /** Bounds the share of the turns that a flood with ever new names can take from one name. */
    private static final int NAME_GROUPS = 16;

    private final Passwords passwords;
    private final Clock clock;
    private final long maxBytes;
    private final HeapAccounts.Account account;

    @GuardedBy("this")
    private final FairQueue<Login> queue = new FairQueue<>();

    @GuardedBy("this")
    private long requestBytes;

    @GuardedBy("this")
    private int workers;

    /** Written under the lock. */
    private volatile long heapBytes;

    private volatile long lastCheckNanos;

    private record Login(Call call, long bytes, long arrived, Runnable check) {}

    LoginQueue(Passwords passwords, CallQueue.Limits limits) {
        this.passwords = passwords;
        this.clock = limits.clock();
        this.maxBytes = limits.maxBytes();
        this.account = limits.heap().open("read-requests", () -> heapBytes);
    }

    /**
     * Returns the {@linkplain FairQueue groups} of a login. The user {@code root} has its own, so that an operator gets
     * in. So do credentials that have already failed, which many clients repeat after a password change. The groups do
     * not depend on whether a user exists, which a login's waiting time would reveal.
     */
    public static List<Integer> groups(Call call, AuthenticateRequest login, Passwords passwords) {
        String address = call.remoteAddress();
        String user = login.getName();
        int kind = user.equals("root") ? 1 : 0;
        return List.of(
                passwords.hasFailed(user, login.getPassword()) ? 2 : kind,
                Hosts.of(address).hashCode(),
                Math.floorMod(user.hashCode(), NAME_GROUPS),
                address.hashCode());
    }

    /** Runs a check on a password thread, unless the call is canceled or refused. An exception fails the call. */
    void submit(Call call, AuthenticateRequest request, Runnable check) {
        List<Integer> groups = groups(call, request, passwords);
        long bytes = request.getSerializedSize();
        List<Login> evicted = new ArrayList<>();
        boolean needsWorker;
        synchronized (this) {
            queue.add(groups, new Login(call, bytes, clock.nanoTime(), check));
            requestBytes += bytes;
            // The first login always fits, so that a full heap does not lock the operator out.
            while (queue.size() > 1 && !fits(queue.heapBytes() + requestBytes)) {
                evicted.add(removed(queue.evict()));
            }
            heapBytes = queue.heapBytes() + requestBytes;
            // The tasks go round the threads, so two for each thread keep all of them busy.
            needsWorker = workers < 2 * passwords.threads();
            workers += needsWorker ? 1 : 0;
        }
        evicted.forEach(LoginQueue::refuse);
        if (needsWorker) {
            startWorker();
        }
    }

    private boolean fits(long bytes) {
        return bytes <= maxBytes && account.allows(bytes);
    }

    private synchronized Login removed(Login login) {
        requestBytes -= login.bytes;
        heapBytes = queue.heapBytes() + requestBytes;
        return login;
    }

    private void startWorker() {
        // The threads refuse a task only after they have stopped.
        if (!passwords.offer(this::checkNext)) {
            for (Login login = next(); login != null; login = next()) {
                refuse(login);
            }
        }
    }

    /** Returns the next login, or null after counting the calling worker as ended. */
    private synchronized @Nullable Login next() {
        if (queue.isEmpty()) {
            workers--;
            return null;
        }
        return removed(queue.removeNext());
    }

    /** Checks one login in each task, so that the threads also sign tokens and hash new passwords. */
    private void checkNext() {
        Login login = next();
        if (login == null) {
            return;
        }
        long begun = clock.nanoTime();
        long deadline = login.call.deadlineNanos();
        // Under sustained overload, every call gets its turn just before its deadline. Unless those calls are skipped,
        // no response arrives in time.
        boolean isTooLate = heapBytes > 0
                && deadline != Long.MAX_VALUE
                && deadline - begun < Math.min(2 * lastCheckNanos, begun - login.arrived);
        try {
            if (isTooLate || login.call.isCancelled()) {
                refuse(login);
            } else {
                login.check.run();
                lastCheckNanos = clock.nanoTime() - begun;
            }
        } catch (RuntimeException e) {
            CallResponses.fail(login.call, e);
        }
        startWorker();
    }

    private static void refuse(Login login) {
        CallResponses.fail(login.call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
    }
}
