package dev.quoin.tests.torture.drill;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Clients that outlive recoveries, and are told nothing of them. Like etcd's libraries, they keep their tokens until a
 * member refuses them, and resume their watches until a member cancels them. Each runs on its own thread.
 */
final class Applications implements AutoCloseable {
    static final String USER = "application";
    static final String PASSWORD = "application-password";

    private static final ByteString KEY = ByteString.copyFromUtf8("drill/fence");
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** Shorter than the members' request timeout, as it is in many programs. */
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final Journal journal;
    private final boolean logsIn;
    private final List<Application> all = List.of(new Writer(), new Writer(), new Cache(), new Cache());
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private final AtomicLong highestAcknowledged = new AtomicLong();
    private volatile boolean closed;

    Applications(Cluster cluster, Journal journal, boolean logsIn) {
        this.cluster = cluster;
        this.journal = journal;
        this.logsIn = logsIn;
    }

    void start() {
        all.forEach(application -> threads.add(journal.fork("application", application::run)));
    }

    /** Returns the highest revision of an acknowledged put, in any history. */
    long highestAcknowledged() {
        return highestAcknowledged.get();
    }

    /** Returns true if every client has written or received a revision above the given one. */
    boolean haveAllPassed(long revision) {
        return all.stream().allMatch(application -> application.revision > revision);
    }

    @Override
    public String toString() {
        return all.toString();
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(CompletableFuture::join);
    }

    private abstract class Application {
        /** The last revision that this client has written or received. */
        volatile long revision;

        private volatile String lastError = "none";
        private @Nullable String token;

        abstract void step(Incarnation process) throws InterruptedException;

        void run() {
            while (!closed) {
                journal.sleep(PAUSE);
                List<Member> members = cluster.members();
                Optional<Incarnation> process = members.get(
                                ThreadLocalRandom.current().nextInt(members.size()))
                        .process();
                try {
                    if (process.isPresent()) {
                        step(process.orElseThrow());
                    }
                } catch (StatusRuntimeException e) {
                    failed(String.valueOf(e.getMessage()));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        }

        private void failed(String error) {
            lastError = error;
            journal.history(this.toString());
            if (error.contains(EtcdError.INVALID_AUTH_TOKEN.text())) {
                journal.count("tokens refused after a recovery", 1);
                token = null;
            }
        }

        String token(Incarnation process) {
            String known = logsIn ? token : Incarnation.ANONYMOUS;
            if (known == null) {
                AuthenticateRequest login = AuthenticateRequest.newBuilder()
                        .setName(USER)
                        .setPassword(PASSWORD)
                        .build();
                known = process.call(
                                Incarnation.ANONYMOUS,
                                DEADLINE,
                                EtcdMethods.AUTHENTICATE,
                                login,
                                AuthenticateResponse.class)
                        .getToken();
                token = known;
            }
            return known;
        }

        <R extends Message> R call(Incarnation process, EtcdMethods method, Message request, Class<R> type) {
            return process.call(token(process), DEADLINE, method, request, type);
        }

        @Override
        public String toString() {
            return getClass().getSimpleName() + " at revision " + revision + ", last error: " + lastError;
        }
    }

    /** Uses the revision of each put as a fencing token. */
    private final class Writer extends Application {
        @Override
        void step(Incarnation process) {
            long earlier = highestAcknowledged.get();
            PutRequest put = PutRequest.newBuilder()
                    .setKey(KEY)
                    .setValue(ByteString.copyFromUtf8(UUID.randomUUID().toString()))
                    .build();
            long fence = call(process, EtcdMethods.KV_PUT, put, PutResponse.class)
                    .getHeader()
                    .getRevision();
            journal.require(
                    fence > earlier, () -> process + " issued the fencing token " + fence + " after " + earlier);
            highestAcknowledged.accumulateAndGet(fence, Math::max);
            revision = fence;
            journal.count("fencing tokens", 1);
        }
    }

    /** Reads the key once, and then follows it. Each event must replace exactly the cached version. */
    private final class Cache extends Application {
        private @Nullable KeyValue cached;

        @Override
        void step(Incarnation process) throws InterruptedException {
            if (cached == null) {
                RangeResponse read = call(
                        process,
                        EtcdMethods.KV_RANGE,
                        RangeRequest.newBuilder().setKey(KEY).build(),
                        RangeResponse.class);
                cached = read.getKvsCount() == 0 ? KeyValue.getDefaultInstance() : read.getKvs(0);
                revision = read.getHeader().getRevision();
            }
            try (ApiStream stream = process.open(EtcdMethods.WATCH, token(process))) {
                stream.send(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(KEY)
                                .setPrevKv(true)
                                .setStartRevision(revision + 1))
                        .build());
                while (!closed && cached != null) {
                    stream.poll(WatchResponse.class, PAUSE).ifPresent(this::take);
                }
            }
        }

        private void take(WatchResponse response) {
            if (response.getCompactRevision() != 0) {
                journal.count("watches canceled after a recovery", 1);
                cached = null;
            } else if (response.getCanceled()) {
                throw Status.ABORTED.withDescription(response.getCancelReason()).asRuntimeException();
            }
            for (Event event : response.getEventsList()) {
                KeyValue before = cached;
                journal.require(
                        Objects.equals(event.getPrevKv(), before),
                        () -> "a watch skipped events: it had " + before + " and received " + event);
                cached = event.getKv();
                revision = event.getKv().getModRevision();
                journal.count("events across recoveries", 1);
            }
        }
    }
}
