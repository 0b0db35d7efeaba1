/**
 * The model of a storage backend: a persistent ordered map in memory, simple enough to be obviously correct, with
 * simulated crashes that lose unsynced commits.
 */
@NullMarked
package dev.quoin.testkit.storage.memory;

import org.jspecify.annotations.NullMarked;
