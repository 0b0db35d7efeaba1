package dev.quoin.core.quota;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.VersionScan;
import dev.quoin.core.store.VersionSize;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.quota.UsageRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Measures the bytes under prefixes, for {@code quoinctl du}. Scans run one at a time, bypass the backend's cache, and
 * pause for as long as they have worked, so that they take at most half a core. The agent owns all state.
 */
public final class UsageScans implements AutoCloseable {
    private static final int INBOX = 16;
    private static final int MAX_SCANS = 4;
    private static final int MAX_LIMIT = 1000;
    private static final int MAX_PREFIX_BYTES = 4096;
    private static final int SLICE_ROWS = 4096;
    private static final int SLICE_BYTES = 4 << 20;
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(15);
    /** Covers 24 hours. */
    private static final int MAX_SAMPLES = 5761;

    private final Store store;
    private final Clock clock;
    private final Agent agent;
    /** Versions have no time, so these samples translate an age into a revision. Oldest first. */
    private final Deque<Sample> samples = new ArrayDeque<>();
    /** Only the first scan runs, and has an open view. */
    private final Deque<Request> requests = new ArrayDeque<>();

    private Runnable closeScan = () -> {};

    private record Sample(long nanos, long revision) {}

    private record Request(Call call, UsageRequest fields) {}

    public UsageScans(Host host, Store store) {
        this.store = store;
        this.clock = host.clock();
        this.agent = host.startAgent("usage-scan", INBOX, () -> {});
        agent.offer(this::sampleRegularly);
    }

    /** Forgets the samples, so that the content of a snapshot does not count as growth. Thread-safe. */
    public void storeReplaced() {
        agent.schedule(0, () -> {
            samples.clear();
            sample();
        });
    }

    private void sampleRegularly() {
        sample();
        agent.schedule(SAMPLE_NANOS, this::sampleRegularly);
    }

    private void sample() {
        samples.addLast(new Sample(clock.nanoTime(), store.revision()));
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
    }

    /** Returns the newest sample of at least an age, or else the oldest one. */
    private Sample sampleAt(long ageNanos, long now) {
        return samples.reversed().stream()
                .filter(sample -> now - sample.nanos >= ageNanos)
                .findFirst()
                .orElse(samples.getFirst());
    }

    /** Serves a call of the method {@code Usage}. Called on its event loop. */
    public void measure(Call call, ByteBuffer message) {
        UsageRequest fields = Decoding.parse(() -> UsageRequest.parseFrom(message.duplicate()));
        if (fields.getLimit() < 1 || fields.getLimit() > MAX_LIMIT) {
            throw CallResponses.refusal(
                    StatusCode.INVALID_ARGUMENT,
                    "the limit must be from 1 to " + MAX_LIMIT + ", not " + fields.getLimit());
        }
        if (fields.getPrefix().size() > MAX_PREFIX_BYTES) {
            throw CallResponses.refusal(
                    StatusCode.INVALID_ARGUMENT, "the prefix must have at most " + MAX_PREFIX_BYTES + " bytes");
        }
        if (!agent.offer(() -> enqueue(new Request(call, fields)))) {
            CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
    }

    private void enqueue(Request request) {
        if (requests.size() == MAX_SCANS) {
            CallResponses.fail(request.call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
            return;
        }
        requests.addLast(request);
        if (requests.size() == 1) {
            guarded(this::begin);
        }
    }

    private void begin() {
        StoreView view = store.openView();
        closeScan = view::close;
        VersionScan versions = new VersionScan(
                view, KeyRange.ofPrefix(requests.getFirst().fields.getPrefix().toByteArray()));
        closeScan = () -> {
            try (view) {
                versions.close();
            }
        };
        new Scan(requests.getFirst(), versions).slice();
    }

    /** Runs a step of the first scan. An exception fails its call, and must not end the member. */
    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            CallResponses.fail(requests.getFirst().call, e);
            end();
        }
    }

    private void end() {
        closeScan.run();
        closeScan = () -> {};
        requests.removeFirst();
        if (!requests.isEmpty()) {
            guarded(this::begin);
        }
    }

    private final class Scan {
        private final Call call;
        private final VersionScan versions;
        private final PrefixSizes sizes;
        private final long begun = clock.nanoTime();
        private final Sample added;
        private final Sample recent;

        Scan(Request request, VersionScan versions) {
            this.call = request.call;
            this.versions = versions;
            byte[] prefix = request.fields.getPrefix().toByteArray();
            this.sizes = new PrefixSizes(prefix, (int) request.fields.getLimit());
            this.added = sampleAt(TimeUnit.MILLISECONDS.toNanos(request.fields.getSinceMillis()), begun);
            this.recent = sampleAt(RECENT_NANOS, begun);
        }

        void slice() {
            long start = clock.nanoTime();
            if (CallResponses.closeIfCancelled(call)) {
                end();
            } else if (advance()) {
                agent.schedule(clock.nanoTime() - start, () -> guarded(this::slice));
            } else {
                CallResponses.send(
                        call,
                        sizes.finish()
                                .setAddedMillis(TimeUnit.NANOSECONDS.toMillis(begun - added.nanos))
                                .setRecentMillis(TimeUnit.NANOSECONDS.toMillis(begun - recent.nanos))
                                .build());
                end();
            }
        }

        /** Reads one slice, and returns false if no versions with the prefix remain. */
        private boolean advance() {
            long bytes = 0;
            for (int rows = 0;
                    rows < store.tuning().chunkRows(SLICE_ROWS)
                            && bytes < store.tuning().chunkBytes(SLICE_BYTES);
                    rows++) {
                if (!versions.next()) {
                    return false;
                }
                byte[] key = versions.key();
                long size = VersionSize.at(versions);
                bytes += size;
                long revision = versions.revision();
                boolean isLive = versions.supersededAt() == Long.MAX_VALUE
                        && versions.record().hasRemaining();
                sizes.add(key, size, isLive, revision > added.revision, revision > recent.revision);
            }
            return true;
        }
    }

    @Override
    public void close() {
        agent.close();
        closeScan.run();
        requests.forEach(request -> CallResponses.fail(request.call, EtcdError.STOPPED));
    }
}
