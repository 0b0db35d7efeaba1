/** Runs Apache Kafka on the loopback interface for shared-log tests. */
@NullMarked
package dev.quoin.tests.harness.kafka;

import org.jspecify.annotations.NullMarked;
