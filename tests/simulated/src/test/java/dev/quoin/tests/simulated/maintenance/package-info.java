/** Tests of compaction, defragmentation, snapshots and syncing. */
package dev.quoin.tests.simulated.maintenance;
