package dev.quoin.core.cluster;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.core.store.Store;

/**
 * The dependencies shared by a member's background tasks.
 *
 * @param id the member ID
 * @param agent runs the tasks one at a time; must not be blocked
 * @param store the applied state
 * @param consensus reports the leader and accepts proposals
 */
public record MemberContext(long id, Agent agent, Clock clock, Store store, ConsensusNode consensus) {
    /** Returns true while this member leads, as far as it knows. */
    public boolean leads() {
        return consensus.status().leader();
    }
}
