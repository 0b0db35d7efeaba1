/**
 * Compares each promise of a consensus engine with what the simulated disks have synced when the promise is made. A
 * check of outcomes would see a false promise only if a crash followed within a short time.
 *
 * <p>{@link dev.quoin.tests.simulation.promise.Promises} taps the engine's interfaces, and checks the rules of all
 * engines. {@code RaftRules} and {@code SharedLogRules} add those of one engine.
 */
@NullMarked
package dev.quoin.tests.simulation.promise;

import org.jspecify.annotations.NullMarked;
