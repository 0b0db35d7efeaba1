package dev.quoin.control.membership;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.StorageException;
import dev.quoin.control.view.ClusterView;
import dev.quoin.control.view.MemberMonitor;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.cluster.MemberVeto;
import dev.quoin.core.response.ConsensusErrors;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Submits membership changes. If another change is still pending, the new change is retried until it times out.
 * Thread-safe.
 */
public final class ChangeQueue {
    private static final long RETRY = 50_000_000L;
    /** The wait for the reports of the voters. */
    private static final long REFRESH_NANOS = 1_000_000_000L;

    private final ConsensusNode consensus;
    private final MemberMonitor monitor;
    private final Agent agent;
    private final Clock clock;
    private final long timeoutNanos;

    /**
     * Creates a queue.
     *
     * @param context provides the engine, and the agent that runs the retries
     * @param timeoutNanos the timeout of a change
     */
    public ChangeQueue(MemberContext context, MemberMonitor monitor, long timeoutNanos) {
        this.monitor = monitor;
        this.consensus = context.consensus();
        this.agent = context.agent();
        this.clock = context.clock();
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Submits a change.
     *
     * @param guard receives a fresh view before each attempt, because a pending change alters the membership; refuses
     *     with a {@link RequestException}
     * @param done receives null after this member has applied the change, or else the error; called on any thread
     */
    public void make(MemberChange change, Consumer<ClusterView> guard, Consumer<@Nullable EtcdError> done) {
        Attempt attempt = new Attempt(change, guard, done, clock.nanoTime() + timeoutNanos);
        if (!agent.offer(attempt)) {
            done.accept(EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
    }

    private final class Attempt implements Runnable, Completion<Membership> {
        private final MemberChange change;
        private final Consumer<ClusterView> guard;
        private final Consumer<@Nullable EtcdError> done;
        private final long deadline;

        Attempt(MemberChange change, Consumer<ClusterView> guard, Consumer<@Nullable EtcdError> done, long deadline) {
            this.change = change;
            this.guard = guard;
            this.done = done;
            this.deadline = deadline;
        }

        @Override
        public void run() {
            monitor.refresh(change.memberId(), REFRESH_NANOS, this::submit);
        }

        private void submit(ClusterView view) {
            try {
                guard.accept(view);
            } catch (RequestException e) {
                done.accept(e.error());
                return;
            } catch (StorageException e) {
                // Clients can use up the views of the store, which must not stop the member.
                if (e.kind() != StorageException.Kind.BUSY) {
                    throw e;
                }
                done.accept(EtcdError.REQUEST_TOO_MANY_REQUESTS);
                return;
            }
            consensus.change(change, this);
        }

        @Override
        public void done(Membership membership) {
            done.accept(null);
        }

        @Override
        public void failed(ClusterException cause) {
            boolean inTime = clock.nanoTime() - deadline < 0;
            if (cause.reason() == Reason.CHANGE_PENDING && inTime) {
                RareBranch.RAFT_CHANGE_RETRIED.reached();
                agent.schedule(RETRY, this);
            } else if (cause.reason() == Reason.REJECTED) {
                done.accept(MemberVeto.error(cause.getMessage()));
            } else {
                done.accept(ConsensusErrors.of(cause.reason()));
            }
        }
    }
}
