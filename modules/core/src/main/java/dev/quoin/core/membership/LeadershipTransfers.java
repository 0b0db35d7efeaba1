package dev.quoin.core.membership;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.response.ConsensusErrors;
import dev.quoin.protocol.error.EtcdError;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers leadership to a given voter. Thread-safe; never blocks. */
public final class LeadershipTransfers {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfers.class);

    private final ConsensusNode consensus;
    private final long ownId;

    public LeadershipTransfers(ConsensusNode consensus, long ownId) {
        this.consensus = consensus;
        this.ownId = ownId;
    }

    /**
     * Transfers leadership to a voter.
     *
     * @param done receives null after the target has become leader, or else the error
     */
    public void move(long to, Consumer<@Nullable EtcdError> done) {
        ConsensusStatus status = consensus.status();
        if (!status.leader()) {
            done.accept(EtcdError.NOT_LEADER);
            return;
        }
        if (!status.membership().voters().contains(to)) {
            done.accept(EtcdError.BAD_LEADER_TRANSFEREE);
            return;
        }
        if (to == ownId) {
            done.accept(null);
            return;
        }
        LOG.atInfo()
                .addKeyValue("local-member-id", Long.toHexString(ownId))
                .addKeyValue("transferee-member-id", Long.toHexString(to))
                .log("leadership transfer starting");
        consensus.transferLeader(to, new Completion<>() {
            @Override
            public void done(Void nothing) {
                LOG.atInfo()
                        .addKeyValue("local-member-id", Long.toHexString(ownId))
                        .addKeyValue("new-leader-member-id", Long.toHexString(to))
                        .log("leadership transfer finished");
                done.accept(null);
            }

            @Override
            public void failed(ClusterException cause) {
                LOG.atWarn().addKeyValue("error", cause.getMessage()).log("leadership transfer failed");
                // The target is known to be a voter. BAD_TRANSFEREE therefore means that the target is unreachable or
                // did not catch up in time.
                done.accept(
                        cause.reason() == Reason.BAD_TRANSFEREE
                                ? EtcdError.TIMEOUT
                                : ConsensusErrors.of(cause.reason()));
            }
        });
    }
}
