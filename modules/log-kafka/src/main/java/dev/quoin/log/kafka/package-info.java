/**
 * A shared log in one partition of a Kafka topic. The record at position n has offset n - 1: a non-transactional
 * producer leaves no gaps, and the topic's settings ensure that only the cluster deletes records.
 *
 * <p>Readers see a record once all in-sync replicas have it. Since Kafka 3.7, there are at least
 * {@code min.insync.replicas} of them.
 *
 * <p>Kafka has no conditional append. Each client therefore remembers the highest position that it has read or seen
 * acknowledged, and queries the end of the topic if the cluster knows a higher one or a request has failed. If the
 * topic loses records without a failed request, one append is stored before its offset reveals the loss.
 */
@NullMarked
package dev.quoin.log.kafka;

import org.jspecify.annotations.NullMarked;
