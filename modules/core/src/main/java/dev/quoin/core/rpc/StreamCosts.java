package dev.quoin.core.rpc;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.cost.Expense;
import dev.quoin.core.cost.KeyPrefix;
import dev.quoin.core.cost.Measure;
import dev.quoin.core.cost.RequestShape;
import dev.quoin.core.cost.ResponseFacts;
import dev.quoin.core.cost.Tally;
import dev.quoin.core.store.Keys;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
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
            chargeRequest(sharedPrefix(), message.remaining());
            return;
        }
        byte[] own = Arrays.copyOf(shape.key(), shape.prefixLength());
        byte[] before = prefix;
        int mismatch = before == null ? -1 : Arrays.mismatch(before, own);
        prefix = mismatch < 0 ? own : Arrays.copyOf(own, KeyPrefix.length(own, mismatch));
        chargeRequest(own, message.remaining());
    }

    void sent(int bytes) {
        charge(sharedPrefix(), tally -> tally.add(Measure.RESPONSE_BYTES, bytes));
    }

    void examined(long keys) {
        charge(sharedPrefix(), tally -> tally.add(Measure.EXAMINED_KEYS, keys));
    }

    /** Counts a whole message as an error if it refuses a request of the stream. */
    void inspect(ByteBuffer message) {
        String refusal = meters.costs.isEnabled() ? ResponseFacts.refusal(meter.method, message) : null;
        if (refusal != null) {
            charge(sharedPrefix(), tally -> tally.addError(refusal));
        }
    }

    void limited() {
        charge(sharedPrefix(), tally -> tally.add(Measure.LIMITED_CALLS, 1));
    }

    void ended(StatusCode code, String text, long nanos) {
        boolean isTimed =
                meter.method == EtcdMethods.KV_RANGE_STREAM || meter.method == EtcdMethods.MAINTENANCE_SNAPSHOT;
        if (!hasReceived) {
            charge(sharedPrefix(), tally -> tally.add(Measure.CALLS, 1));
        }
        // Canceling is the usual way to end a stream.
        if (code != StatusCode.OK && code != StatusCode.CANCELLED) {
            charge(sharedPrefix(), tally -> tally.addError(text.isEmpty() ? code.name() : text));
        }
        if (isTimed) {
            charge(sharedPrefix(), tally -> tally.add(Measure.NANOS, nanos));
        }
    }

    private byte[] sharedPrefix() {
        byte[] shared = prefix;
        return shared == null ? Keys.EMPTY : shared;
    }

    private void chargeRequest(byte[] key, int bytes) {
        charge(key, tally -> {
            tally.add(Measure.CALLS, 1);
            tally.add(Measure.REQUEST_BYTES, bytes);
        });
    }

    private void charge(byte[] key, Consumer<Tally> amounts) {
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
                amounts.accept(tally);
            }
        });
    }
}
