package dev.quoin.core.watch;

/**
 * Statistics of the watch service.
 *
 * @param streams the number of open streams
 * @param watches the number of watches on them
 * @param slowWatches the number of watches that are behind
 * @param eventsSent the number of events sent since startup, counted once per receiving watch
 */
public record WatchStats(int streams, int watches, int slowWatches, long eventsSent) {}
