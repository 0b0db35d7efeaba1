package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigRange;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.core.membership.ClusterOptions;
import java.util.Set;

/**
 * The cluster features that etcd does not have: automatic repair, leader priority and read replicas.
 *
 * @param repairAttempts the limit on a series of repairs of one member, or 0 if automatic repair is off
 */
public record ClusterFeatures(int repairAttempts, int leaderPriority, boolean readReplica) {
    private static final String REPAIR = "auto-repair";
    private static final String ATTEMPTS = "auto-repair-attempts";
    private static final String PRIORITY = "leader-priority";
    private static final String REPLICA = "read-replica";

    static void addTo(ConfigSpec.Builder spec) {
        String highest = Integer.toString(ClusterOptions.MAX_PRIORITY);
        spec.key(
                        REPAIR,
                        ConfigType.FLAG,
                        "false",
                        "Replace a member whose data is damaged or lost, without an operator. Set it on all members.")
                .key(
                        ATTEMPTS,
                        ConfigType.INTEGER,
                        "3",
                        "Repairs of one member after which further ones are refused, until 24 hours after the last.",
                        ConfigRange.between("1", "1000000"))
                .key(
                        PRIORITY,
                        ConfigType.INTEGER,
                        highest,
                        "A leader transfers its leadership to a healthy voter with a higher priority.",
                        ConfigRange.between("0", highest))
                .key(
                        REPLICA,
                        ConfigType.FLAG,
                        "false",
                        "As a learner, serve watches and linearizable reads, and forward writes.");
    }

    /**
     * Reads the values.
     *
     * @param discovers whether the member uses discovery
     * @throws ConfigException if values conflict
     */
    static ClusterFeatures read(ConfigValues values, boolean discovers) {
        boolean repairs = values.flag(REPAIR);
        if (!repairs && values.isGiven(ATTEMPTS)) {
            throw new ConfigException("--" + ATTEMPTS + " would have no effect without --" + REPAIR);
        }
        if (repairs && discovers) {
            throw new ConfigException(
                    "--" + REPAIR + " does not work with discovery: list the members in --initial-cluster");
        }
        if (repairs && values.number("max-learners") == 0) {
            throw new ConfigException("--" + REPAIR + " adds a learner, so it does not work with --max-learners=0");
        }
        return new ClusterFeatures(
                repairs ? (int) values.number(ATTEMPTS) : 0, (int) values.number(PRIORITY), values.flag(REPLICA));
    }

    /**
     * Checks that a consensus engine supports the selected features.
     *
     * @throws ConfigException naming the flag and the engine
     */
    public static void requireSupport(ConfigValues values, ConsensusProvider engine) {
        Set<ConsensusCapability> capabilities = engine.capabilities();
        // With an external log, damage may be in that log, and a commit does not show that a majority is healthy.
        boolean canRepair = capabilities.contains(ConsensusCapability.MEMBER_CHANGES)
                && !capabilities.contains(ConsensusCapability.LOG_ELSEWHERE);
        if (values.flag(REPAIR) && !canRepair) {
            throw new ConfigException("--" + REPAIR + " does not work with --consensus=" + engine.name()
                    + ": it needs an engine that replicates the log among members that it can add and remove");
        }
        if (values.number(PRIORITY) < ClusterOptions.MAX_PRIORITY
                && !capabilities.contains(ConsensusCapability.LEADER_TRANSFER)) {
            throw new ConfigException("--" + PRIORITY + " does not work with --consensus=" + engine.name()
                    + ", which cannot transfer leadership");
        }
    }

    /** Returns true if automatic repair is on. */
    public boolean repairs() {
        return repairAttempts > 0;
    }
}
