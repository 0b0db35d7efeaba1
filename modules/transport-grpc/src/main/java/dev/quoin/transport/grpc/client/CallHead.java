package dev.quoin.transport.grpc.client;

import dev.quoin.transport.grpc.http2.RequestHeaders;

/**
 * The validated headers of a request.
 *
 * @param path the full method name
 * @param deadlineNanos the deadline on the monotonic clock, or {@link Long#MAX_VALUE} if there is none
 * @param gzip whether messages may be compressed with gzip
 */
record CallHead(String path, RequestHeaders headers, long deadlineNanos, boolean gzip) {}
