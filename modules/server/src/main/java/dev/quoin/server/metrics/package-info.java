/** A node's metrics, based on the Prometheus client library. */
@NullMarked
package dev.quoin.server.metrics;

import org.jspecify.annotations.NullMarked;
