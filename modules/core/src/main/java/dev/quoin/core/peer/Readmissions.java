package dev.quoin.core.peer;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ElectionLimit;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Responds to the peers that wait as a {@link RestrictedFollower}. Thread-safe. */
final class Readmissions {
    private final ConsensusNode consensus;
    private final Map<Long, Request> requests = new ConcurrentHashMap<>();

    /** The request of one peer, and this leader's attempt to readmit it. */
    static final class Request implements Completion<ElectionLimit> {
        final long number;
        volatile ElectionLimit grant = ElectionLimit.NONE;
        private volatile boolean isAttempted;

        private Request(long number) {
            this.number = number;
        }

        @Override
        public void done(ElectionLimit limit) {
            grant = limit;
        }

        @Override
        public void failed(ClusterException cause) {
            isAttempted = false;
        }
    }

    Readmissions(ConsensusNode consensus) {
        this.consensus = consensus;
    }

    /** Records the request in a member's latest report, or 0 if there is none. */
    void requested(long member, long number) {
        requests.compute(
                member,
                (_, known) ->
                        number == 0 ? null : known != null && known.number == number ? known : new Request(number));
    }

    /** Returns a member's request, and begins to readmit the member if this one leads. Called by one thread. */
    @Nullable
    Request advance(long member) {
        Request request = requests.get(member);
        if (request != null && !request.isAttempted && consensus.status().leader()) {
            request.isAttempted = true;
            consensus.readmit(member, request);
        }
        return request;
    }
}
