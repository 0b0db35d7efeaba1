/** Kafka client settings, error mapping and topic management. */
@NullMarked
package dev.quoin.log.kafka.client;

import org.jspecify.annotations.NullMarked;
