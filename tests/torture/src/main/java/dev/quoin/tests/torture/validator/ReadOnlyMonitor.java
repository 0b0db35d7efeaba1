package dev.quoin.tests.torture.validator;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.cluster.Monitor;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Checks availability with linearizable reads. It must not write, because the validator would reject a revision that
 * none of its own requests caused. A rising revision shows that the validator's writes are committed.
 */
final class ReadOnlyMonitor implements Monitor {
    private static final int REVISIONS_DURING_FAULT = 30;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration READ_INTERVAL = Duration.ofMillis(100);
    private static final RangeRequest READ =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();

    private final Cluster cluster;
    private final Journal journal;
    private final Duration bound;

    ReadOnlyMonitor(Cluster cluster, Journal journal, Duration bound) {
        this.cluster = cluster;
        this.journal = journal;
        this.bound = bound;
    }

    @Override
    public void requireAvailable(List<Member> members, boolean diskIsFull, String situation) {
        requireProgress(members, REVISIONS_DURING_FAULT, situation);
    }

    /** Requires no writes, because a membership change may have left the clients without any member. */
    @Override
    public void requireRecovered(String situation) {
        requireProgress(cluster.members(), 0, situation);
    }

    /** Requires that each of the members reaches a revision that is the given number above the current one. */
    void requireProgress(List<Member> members, int revisions, String situation) {
        if (!members.isEmpty()) {
            long target = awaitRevision(members.getFirst(), 1, situation) + revisions;
            members.forEach(member -> awaitRevision(member, target, situation));
        }
    }

    @Override
    public void require(BooleanSupplier condition, int steps, Supplier<String> violation) {
        long deadline = journal.now() + steps * bound.toNanos();
        while (!condition.getAsBoolean()) {
            journal.require(journal.now() < deadline, () -> violation.get() + " (bound: " + bound.toSeconds() + " s)");
            journal.sleep(POLL_INTERVAL);
        }
        // A task also ends if the run has failed.
        journal.sleep(Duration.ZERO);
    }

    private long awaitRevision(Member member, long target, String situation) {
        AtomicLong revision = new AtomicLong();
        AtomicReference<String> lastError = new AtomicReference<>("none");
        CompletableFuture<Void> reached = journal.fork("probe " + member, () -> {
            while (true) {
                try {
                    revision.set(member.process()
                            .orElseThrow()
                            .call(EtcdMethods.KV_RANGE, READ, RangeResponse.class)
                            .getHeader()
                            .getRevision());
                } catch (StatusRuntimeException e) {
                    lastError.set(String.valueOf(e.getMessage()));
                }
                if (revision.get() >= target) {
                    return;
                }
                journal.sleep(READ_INTERVAL);
            }
        });
        require(
                reached::isDone,
                1,
                () -> member + " does not serve revision " + target + " " + situation + "; last revision: " + revision
                        + ", last error: " + lastError.get());
        return revision.get();
    }
}
