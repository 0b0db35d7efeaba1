package dev.quoin.transport.grpc.http2;

import java.time.Duration;

/**
 * The limits of a connection.
 *
 * @param maxConcurrentStreams the number of streams that a client may have open; further ones are refused
 * @param streamWindow the unconsumed bytes that a client may send on a stream
 * @param connectionWindow the bytes that a client may have in flight on the connection
 * @param maxHeaderListSize the size of a request's headers in bytes, as HTTP/2 counts them
 * @param maxHeldBytes the bytes of incomplete or undelivered messages per connection; a stream that needs more is
 *     refused
 * @param maxQueuedBytes the queued response bytes per connection above which new streams are refused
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
