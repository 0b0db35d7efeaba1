package dev.quoin.core.watch;

import java.time.Duration;

/**
 * The configuration of the watch service.
 *
 * @param progressInterval the interval between progress notifications for an idle watch that requested them
 * @param heapBytes the approximate heap budget for events: 1/3 for recent revisions, the rest for events in flight
 */
public record WatchOptions(Duration progressInterval, long heapBytes) {
    private static final long HEAP_BYTES = 48 << 20;

    /** The defaults, with etcd's progress interval. */
    public static final WatchOptions DEFAULT = new WatchOptions(Duration.ofMinutes(10));

    /** Creates options with the default heap budget. */
    public WatchOptions(Duration progressInterval) {
        this(progressInterval, HEAP_BYTES);
    }
}
