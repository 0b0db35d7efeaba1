package dev.quoin.transport.grpc.http2;

import java.time.Duration;

/**
 * The limits of a connection.
 *
 * @param maxConcurrentStreams the number of streams that a client may have open; further streams are refused
 * @param streamWindow the number of bytes that a client may send on a stream before the server has consumed them
 * @param connectionWindow the number of bytes that a client may have in flight on the connection
 * @param maxHeaderListSize the maximum size of a request's headers in bytes, as HTTP/2 counts them
 * @param maxHeldBytes the maximum total size of a connection's incomplete or undelivered messages; a stream that would
 *     exceed this size is refused
 * @param maxQueuedBytes the limit on a connection's queued response bytes; above this limit, new streams are refused
 * @param pingMinTime the minimum ping interval; a client that pings more often is disconnected
 * @param keepAliveInterval the idle time after which the server pings; zero for never
 * @param keepAliveTimeout the time to wait for a ping acknowledgment
 */
public record Http2Options(
        int maxConcurrentStreams,
        int streamWindow,
        int connectionWindow,
        int maxHeaderListSize,
        long maxHeldBytes,
        long maxQueuedBytes,
        Duration pingMinTime,
        Duration keepAliveInterval,
        Duration keepAliveTimeout) {}
