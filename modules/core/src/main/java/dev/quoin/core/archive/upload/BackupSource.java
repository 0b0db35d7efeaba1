package dev.quoin.core.archive.upload;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.host.Agent;
import dev.quoin.core.store.Store;

/**
 * The parts of a member that continuous backup reads.
 *
 * @param minLeaseTtl the minimum lease TTL in seconds
 * @param watchdog an agent that never waits for the archive
 */
public record BackupSource(
        long clusterId, Store store, CommandBuffer buffer, ConsensusNode consensus, long minLeaseTtl, Agent watchdog) {}
