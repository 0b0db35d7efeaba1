package dev.quoin.core.propose;

import dev.quoin.api.consensus.ConsensusNode.DropListener;
import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.trace.Tracing;

/** Measures how long a traced request is queued before the consensus engine starts on it. */
final class TracedProposal implements DropListener {
    private final DropListener listener;
    private final Tracing tracing;
    private final Clock clock;
    private final byte[] mark;
    private final long offered;

    TracedProposal(DropListener listener, Tracing tracing, Clock clock, byte[] mark) {
        this.listener = listener;
        this.tracing = tracing;
        this.clock = clock;
        this.mark = mark;
        this.offered = clock.nanoTime();
    }

    @Override
    public void begun() {
        tracing.part(mark, "queue", offered, clock.nanoTime());
    }

    @Override
    public void dropped(ClusterException.Reason reason) {
        listener.dropped(reason);
    }

    @Override
    public void sent(long term, boolean bound) {
        listener.sent(term, bound);
    }

    @Override
    public boolean isAbandoned() {
        return listener.isAbandoned();
    }

    @Override
    public boolean wouldRepeat() {
        return listener.wouldRepeat();
    }
}
