package dev.quoin.tests.torture.traffic;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Watches all keys, and passes each revision to the judge. Moves to the next member if its member fails or lags. The
 * clients never compact beyond the observed revision, so the watch can always resume.
 */
final class Observer implements Runnable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final Cluster cluster;
    private final Judge judge;
    private final Journal journal;
    /** The events received so far of a revision that arrives in fragments. */
    private final List<Event> partial = new ArrayList<>();

    private volatile boolean stopped;

    Observer(Cluster cluster, Judge judge, Journal journal) {
        this.cluster = cluster;
        this.judge = judge;
        this.journal = journal;
    }

    /** Makes {@link #run} return within the poll interval. */
    void stop() {
        stopped = true;
    }

    @Override
    public void run() {
        while (!stopped) {
            for (Member member : cluster.servers()) {
                member.visibleProcess().ifPresent(this::follow);
                journal.sleep(RETRY_INTERVAL);
            }
        }
    }

    private void follow(Incarnation process) {
        partial.clear();
        WatchCreateRequest.Builder all = WatchCreateRequest.newBuilder()
                .setKey(Requests.bytes("\0"))
                .setRangeEnd(Requests.bytes("\0"))
                .setStartRevision(judge.observed() + 1)
                .setFragment(true);
        try (CheckedStream stream = new CheckedStream(process, EtcdMethods.WATCH, journal)) {
            stream.send(WatchRequest.newBuilder().setCreateRequest(all).build());
            while (!stopped) {
                boolean behind = judge.awaited() > 0;
                Optional<WatchResponse> response = stream.pollWatch(POLL_INTERVAL);
                if (response.isEmpty() && behind) {
                    return;
                }
                response.ifPresent(received -> accept(process, received));
            }
        } catch (CallFailed e) {
            // The next member takes over.
        }
    }

    private void accept(Incarnation process, WatchResponse response) {
        if (response.getCanceled()) {
            journal.found(
                    process + " canceled the watch on all keys after revision " + judge.observed() + ": " + response);
        }
        for (Event event : response.getEventsList()) {
            if (!partial.isEmpty() && revision(partial.getFirst()) != revision(event)) {
                completeRevision(process);
            }
            partial.add(event);
        }
        if (!response.getFragment() && !partial.isEmpty()) {
            completeRevision(process);
        }
        journal.sleep(Duration.ZERO);
    }

    private void completeRevision(Incarnation process) {
        Event first = partial.getFirst();
        journal.history(
                process + " revision " + revision(first) + ", " + partial.size() + " events: " + Texts.of(first));
        judge.observe(partial);
        journal.count("revisions", 1);
        partial.clear();
    }

    private static long revision(Event event) {
        return event.getKv().getModRevision();
    }
}
