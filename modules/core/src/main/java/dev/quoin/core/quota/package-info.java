/**
 * Quotas for key prefixes; {@code docs/quotas.md} describes their behavior.
 *
 * <p>A rule is an ordinary key, and the member that receives a write checks it before proposing it. The state machine
 * knows nothing about quotas. Snapshots, backups, hashes and etcd members therefore need no support for them, and
 * members that disagree about the usage cannot diverge.
 */
@NullMarked
package dev.quoin.core.quota;

import org.jspecify.annotations.NullMarked;
