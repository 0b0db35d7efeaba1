package dev.quoin.benchmarks.cluster;

import com.google.protobuf.ByteString;
import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes every pod twice, in random order, and checks what a server returns of them. It keeps a revision and a checksum
 * per version. Not thread-safe.
 */
public final class PodHistory {
    private static final int MAX_PODS = 5_000_000;
    private static final int WRITERS = 64;
    private static final int WATCHED_EVENTS = 20_000;
    private static final int LEASE_BYTES = 500;

    /** The size of a key in etcd's database: the revision, a separator, and the position in the transaction. */
    private static final int REVISION_KEY_BYTES = 17;

    final Rates rates;
    final ClusterState state;
    private final @Nullable Integer valueBytes;
    private final int putsPerTxn;
    /** The number of writes per version of a pod: 2 if a Lease precedes each, or else 1. */
    private final int stride;

    private final Pass past;
    private final Pass current;

    /** One write of every pod. {@code revisions} and {@code crcs} are indexed by slot. */
    private final class Pass {
        final int version;
        final int[] order = new int[rates.pods()];
        final long[] revisions = new long[rates.pods()];
        final int[] crcs = new int[rates.pods()];
        /** The revisions of all writes, in the order of sending. */
        final long[] written = new long[stride * rates.pods()];
        /** The last revision that wrote a pod. */
        long lastRevision;

        Pass(int version) {
            this.version = version;
            SplittableRandom random = new SplittableRandom(version);
            for (int i = 0; i < order.length; i++) {
                int other = random.nextInt(i + 1);
                order[i] = order[other];
                order[other] = i;
            }
        }

        Write pod(int slot) {
            return state.firstPod(slot, version == 1 ? Recording.READY - 1 : Recording.READY, valueBytes);
        }

        boolean isLease(int n) {
            return n % stride < stride - 1;
        }

        /** Returns write number {@code n}. Each Lease has its own key, so concurrent writes cannot reorder versions. */
        Write write(int n) {
            if (!isLease(n)) {
                return pod(order[n / stride]);
            }
            byte[] value = new byte[LEASE_BYTES];
            new SplittableRandom(n).nextBytes(value);
            String key = "/registry/leases/upkeep/" + order[n / stride] + "-" + version;
            return new Write(ByteString.copyFromUtf8(key), ByteString.copyFrom(value), 0, _ -> {});
        }

        Write tracked(int n) {
            Write write = isLease(n) ? write(n) : trackedPod(order[n / stride]);
            return new Write(write.key(), write.value(), 0, write.stored().andThen(revision -> written[n] = revision));
        }

        Write trackedPod(int slot) {
            Write pod = pod(slot);
            CRC32C crc = new CRC32C();
            crc.update(pod.key().toByteArray());
            crc.update(pod.value().toByteArray());
            crcs[slot] = (int) crc.getValue();
            return new Write(pod.key(), pod.value(), 0, pod.stored().andThen(revision -> revisions[slot] = revision));
        }

        long checksum(int slot) {
            return ChecksumCall.checksum(crcs[slot], revisions[slot]);
        }
    }

    /**
     * Plans the writes.
     *
     * @param gigabytes the size of the values of both versions
     * @param valueBytes the size of random values, or null for the recorded ones
     * @param withLeases true to write a small Lease object before each version of a pod
     * @param nodes the size of the cluster that runs the pods
     */
    public PodHistory(double gigabytes, @Nullable Integer valueBytes, int putsPerTxn, boolean withLeases, int nodes)
            throws IOException {
        Recording recording = Recording.read();
        double podBytes = valueBytes != null
                ? 2.0 * valueBytes
                : Recording.meanBytes(recording.pods(), Recording.READY - 1)
                        + Recording.meanBytes(recording.pods(), Recording.READY);
        int pods = (int) Math.ceil(gigabytes * 1e9 / podBytes);
        if (pods > MAX_PODS) {
            throw new IllegalArgumentException(gigabytes + " GB of these values are more than " + MAX_PODS + " pods");
        }
        this.valueBytes = valueBytes;
        this.putsPerTxn = putsPerTxn;
        stride = withLeases ? 2 : 1;
        rates = Rates.of(nodes, pods);
        state = new ClusterState(recording, rates, false);
        past = new Pass(1);
        current = new Pass(2);
    }

    public int pods() {
        return rates.pods();
    }

    /** Fills an empty store, and returns the bytes of the values. Reports every 10% of the writes. */
    public long write(GrpcConnection connection, Consumer<String> progress) throws IOException, InterruptedException {
        Loader loader = new Loader(state, rates, connection, WRITERS);
        long bytes = 0;
        for (Pass pass : List.of(past, current)) {
            bytes += loader.write(pass.written.length, putsPerTxn, n -> {
                if (n % Math.ceilDiv(pass.written.length, 5) == 0) {
                    progress.accept(
                            "writing version " + pass.version + " of pod " + (n / stride + 1) + " of " + pods());
                }
                return pass.tracked((int) n);
            });
            pass.lastRevision = Arrays.stream(pass.revisions).max().orElseThrow();
        }
        return bytes;
    }

    /**
     * Lists all pods at the revision of the first or second versions, and checks them. The reads are serializable,
     * because a learner serves no others.
     */
    public void list(GrpcConnection connection, boolean inPast, int pageSize) throws IOException, InterruptedException {
        Pass pass = inPast ? past : current;
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(Traffic.PODS)
                .setRangeEnd(Traffic.PODS_END)
                .setLimit(pageSize)
                .setRevision(pass.lastRevision)
                .setSerializable(true);
        long left = pods();
        long sum = 0;
        ChecksumCall page;
        do {
            page = await(connection, new ChecksumCall(request.build()));
            if (page.count != left || page.records != Math.min(left, pageSize)) {
                throw new IOException(
                        "a page has " + page.records + " of " + page.count + " pods, but " + left + " remain");
            }
            left -= page.records;
            sum += page.sum;
            request.setKey(page.lastKey.concat(Traffic.ZERO_BYTE));
        } while (page.more && left > 0);
        if (page.more
                || sum != IntStream.range(0, pods()).mapToLong(pass::checksum).sum()) {
            throw new IOException("the list at revision " + pass.lastRevision + " differs from the written pods");
        }
    }

    /** Watches the latest writes with their previous values, and checks them. */
    public void watch(GrpcConnection connection) throws IOException, InterruptedException {
        long from = Math.max(past.lastRevision, current.lastRevision - stride * WATCHED_EVENTS / putsPerTxn) + 1;
        WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(Traffic.PODS)
                        .setRangeEnd(Traffic.PODS_END)
                        .setStartRevision(from)
                        .setPrevKv(true))
                .build();
        ChecksumCall watch = await(connection, new ChecksumCall(request, current.lastRevision));
        long expected = IntStream.range(0, pods())
                .filter(slot -> current.revisions[slot] >= from)
                .mapToLong(slot -> past.checksum(slot) + current.checksum(slot))
                .sum();
        if (watch.sum != expected) {
            throw new IOException("the events from revision " + from + " differ from the written pods");
        }
    }

    /** Computes the result of {@code HashKV}: the CRC-32C of etcd's bucket of versions. */
    public int hash() {
        CRC32C crc = new CRC32C();
        crc.update("key".getBytes(StandardCharsets.US_ASCII));
        for (Pass pass : List.of(past, current)) {
            long[] byRevision = new long[pass.written.length];
            Arrays.setAll(byRevision, n -> (pass.written[n] << Integer.SIZE) | n);
            Arrays.sort(byRevision);
            for (long entry : byRevision) {
                int n = (int) entry;
                Write write = pass.write(n);
                boolean isLease = pass.isLease(n);
                crc.update(ByteBuffer.allocate(REVISION_KEY_BYTES)
                        .putLong(pass.written[n])
                        .put((byte) '_')
                        .putLong(n % putsPerTxn)
                        .flip());
                crc.update(KeyValue.newBuilder()
                        .setKey(write.key())
                        .setCreateRevision(isLease ? pass.written[n] : past.revisions[pass.order[n / stride]])
                        .setModRevision(pass.written[n])
                        .setVersion(isLease ? 1 : pass.version)
                        .setValue(write.value())
                        .build()
                        .toByteArray());
            }
        }
        return (int) crc.getValue();
    }

    private static ChecksumCall await(GrpcConnection connection, ChecksumCall call)
            throws IOException, InterruptedException {
        BlockingCall.await(connection, call, call.done);
        return call;
    }
}
