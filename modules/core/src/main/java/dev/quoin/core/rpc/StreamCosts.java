package dev.quoin.core.rpc;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.cost.Expense;
import dev.quoin.core.cost.KeyPrefix;
import dev.quoin.core.cost.Measure;
import dev.quoin.core.cost.RequestShape;
import dev.quoin.core.cost.Tally;
import dev.quoin.core.store.Keys;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Charges the messages of one stream to the cost table as they pass, because a stream may last for days. The event loop
 * receives, while another thread may send.
 */
final class StreamCosts {
    private final Call call;
    private final ApiMeters meters;
    private final MethodMeter meter;

    /** Kept after the token has expired. Resolved as late as possible, because the login may not be applied yet. */
    private volatile @Nullable String user;

    /** The prefix that all keys of the stream share, to which its responses are charged. Null before the first key. */
    private volatile byte @Nullable [] prefix;

    private volatile boolean hasReceived;

    StreamCosts(Call call, ApiMeters meters, MethodMeter meter) {
        this.call = call;
        this.meters = meters;
        this.meter = meter;
    }

    String user() {
        String known = user;
        if (known == null) {
            known = meters.userOf(call);
            user = known;
        }
        return known;
    }

    void received(ByteBuffer message) {
        if (!meters.costs.isEnabled()) {
            return;
        }
        hasReceived = true;
        RequestShape shape = meters.shapeOf(meter.method, message);
        if (shape.key().length == 0) {
            charge(sharedPrefix(), Measure.CALLS, 1, Measure.REQUEST_BYTES, message.remaining());
            return;
        }
        byte[] own = Arrays.copyOf(shape.key(), shape.prefixLength());
        byte[] before = prefix;
        int mismatch = before == null ? -1 : Arrays.mismatch(before, own);
        prefix = mismatch < 0 ? own : Arrays.copyOf(own, KeyPrefix.length(own, mismatch));
        charge(own, Measure.CALLS, 1, Measure.REQUEST_BYTES, message.remaining());
    }

    void sent(int bytes) {
        charge(sharedPrefix(), Measure.RESPONSE_BYTES, bytes, Measure.CALLS, 0);
    }

    void examined(long keys) {
        charge(sharedPrefix(), Measure.EXAMINED_KEYS, keys, Measure.CALLS, 0);
    }

    void ended(StatusCode code, long nanos) {
        // Canceling is the usual way to end a stream.
        boolean hasFailed = code != StatusCode.OK && code != StatusCode.CANCELLED;
        boolean isTimed =
                meter.method == EtcdMethods.KV_RANGE_STREAM || meter.method == EtcdMethods.MAINTENANCE_SNAPSHOT;
        if (!hasReceived || hasFailed) {
            charge(sharedPrefix(), Measure.CALLS, hasReceived ? 0 : 1, Measure.ERRORS, hasFailed ? 1 : 0);
        }
        if (isTimed) {
            charge(sharedPrefix(), Measure.NANOS, nanos, Measure.CALLS, 0);
        }
    }

    private byte[] sharedPrefix() {
        byte[] shared = prefix;
        return shared == null ? Keys.EMPTY : shared;
    }

    /** Adds two amounts to one row. */
    private void charge(byte[] key, Measure first, long firstAmount, Measure second, long secondAmount) {
        if (!meters.costs.isEnabled()) {
            return;
        }
        String charged = user();
        meters.costs.add(new Expense() {
            @Override
            public String user() {
                return charged;
            }

            @Override
            public String remoteAddress() {
                return call.remoteAddress();
            }

            @Override
            public String methodName() {
                return meter.name;
            }

            @Override
            public byte[] key() {
                return key;
            }

            @Override
            public int prefixLength() {
                return key.length;
            }

            @Override
            public void addTo(Tally tally) {
                tally.add(first, firstAmount);
                tally.add(second, secondAmount);
            }
        });
    }
}
