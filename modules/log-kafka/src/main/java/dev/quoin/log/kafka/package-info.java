/**
 * A shared log in one partition of a Kafka topic. The record at position n has offset n - 1: a non-transactional
 * producer leaves no gaps, and the topic's settings ensure that only the cluster deletes records.
 *
 * <p>Readers see a record once all in-sync replicas have it, of which there are at least {@code min.insync.replicas}.
 * Kafka has no conditional append. Each client therefore remembers the highest position that it has read or seen
 * acknowledged, and queries the end of the topic only if the cluster knows a higher one.
 */
@NullMarked
package dev.quoin.log.kafka;

import org.jspecify.annotations.NullMarked;
