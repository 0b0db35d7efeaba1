package dev.quoin.api.host;

/**
 * An agent's {@code afterBatch} action that leads to a disk sync, however small the batch is. A host may let other
 * runnable threads go first, so that their tasks join the batch.
 */
@FunctionalInterface
public interface CostlyBatchEnd extends Runnable {}
