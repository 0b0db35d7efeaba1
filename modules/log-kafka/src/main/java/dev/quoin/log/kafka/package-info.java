/**
 * A shared log in one partition of a Kafka topic. The record at position n has offset n - 1. This holds because a
 * non-transactional producer leaves no gaps, and the topic's settings ensure that only the Quoin cluster deletes
 * records.
 *
 * <p>Readers see a record once all in-sync replicas have it. Since Kafka 3.7, a record also stays invisible until at
 * least {@code min.insync.replicas} replicas have it.
 *
 * <p>Kafka has no conditional append. Each client therefore remembers the highest position that it has read or seen
 * acknowledged. The client queries the end of the topic after a failed request, and whenever the Quoin cluster knows a
 * higher position than the client does. If the topic loses records and no request fails, Kafka stores one more append.
 * The offset of that append then reveals the loss.
 */
@NullMarked
package dev.quoin.log.kafka;

import org.jspecify.annotations.NullMarked;
