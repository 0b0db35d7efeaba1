/**
 * A gRPC client with minimal CPU cost, because it shares the machine with the server it measures. It combines Netty's
 * HTTP/2 frame reader and HPACK codec with its own stream table and flow control. To the server it looks like any other
 * gRPC client.
 */
@NullMarked
package dev.quoin.benchmarks.http2;

import org.jspecify.annotations.NullMarked;
