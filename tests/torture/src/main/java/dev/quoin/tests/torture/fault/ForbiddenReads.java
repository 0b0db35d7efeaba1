package dev.quoin.tests.torture.fault;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends serializable reads to a member that must not serve its own data. The usual traffic could miss a short window,
 * and cannot log in on a member that has lost its users.
 */
final class ForbiddenReads {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private final Journal journal;
    private final RangeRequest request;
    private final Predicate<RangeResponse> isForbidden;
    private final String violation;
    private final CompletableFuture<Void> reading;
    private volatile boolean stopped;

    /** Starts to read a key in a new thread, and reports the violation after a forbidden response. */
    ForbiddenReads(Journal journal, Member member, String key, Predicate<RangeResponse> isForbidden, String violation) {
        this.journal = journal;
        this.request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setSerializable(true)
                .build();
        this.isForbidden = isForbidden;
        this.violation = violation;
        this.reading = journal.fork("read from " + member, () -> readUntilStopped(member));
    }

    void stop() {
        stopped = true;
        reading.join();
    }

    private void readUntilStopped(Member member) {
        while (!stopped) {
            member.process().ifPresent(process -> {
                read(process, Incarnation.ANONYMOUS);
                read(process, null);
            });
            journal.sleep(INTERVAL);
        }
    }

    private void read(Incarnation process, @Nullable String token) {
        try {
            RangeResponse response = process.call(token, DEADLINE, EtcdMethods.KV_RANGE, request, RangeResponse.class);
            journal.require(!isForbidden.test(response), () -> violation + ": " + response);
        } catch (StatusRuntimeException e) {
            // Any refusal is right.
        }
    }
}
