package dev.quoin.control.membership;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.control.view.ClusterView;
import dev.quoin.control.view.MemberMonitor;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The components needed for a membership change.
 *
 * @param consensus reports the leader and the followers' progress
 * @param monitor provides the view of the members
 * @param strict whether changes that would endanger the quorum are rejected
 * @param changes submits the change
 * @param rules determine how the change is encoded
 */
public record MemberControl(
        ConsensusNode consensus, MemberMonitor monitor, boolean strict, ChangeQueue changes, StateRules rules) {
    private static final Logger LOG = LoggerFactory.getLogger(MemberControl.class);

    /** Logs a refusal of the {@link QuorumGuard}, and throws it as a {@link RequestException}. */
    static void refuse(String request, EtcdError error, ClusterView view) {
        LOG.atWarn()
                .addKeyValue("error", error.text())
                .addKeyValue("unhealthy-members", view.describeUnhealthy())
                .log("rejecting {} request", request);
        throw new RequestException(error);
    }
}
