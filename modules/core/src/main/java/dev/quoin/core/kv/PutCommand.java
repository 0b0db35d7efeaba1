package dev.quoin.core.kv;

import dev.quoin.core.answer.RequestException;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.PutRequest;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A decoded {@code PutRequest}. The value is not copied out of the request's bytes. One thread may reuse an instance
 * for many requests.
 */
public final class PutCommand {
    private final WireReader reader = new WireReader();
    private final RequestSlice key = new RequestSlice();
    private final RequestSlice value = new RequestSlice();
    private byte @Nullable [] keyCopy;
    private long lease;
    private boolean prevKv;
    private boolean ignoreValue;
    private boolean ignoreLease;

    /**
     * Decodes the request between a buffer's position and limit. The buffer must not change while this command is in
     * use.
     */
    public PutCommand read(ByteBuffer request) {
        begin();
        reader.reset(request);
        while (reader.next()) {
            take(request);
        }
        return this;
    }

    /** Reads an already parsed request without encoding it again. */
    public PutCommand of(PutRequest request) {
        begin();
        key.of(request.getKey());
        value.of(request.getValue());
        lease = request.getLease();
        prevKv = request.getPrevKv();
        ignoreValue = request.getIgnoreValue();
        ignoreLease = request.getIgnoreLease();
        return this;
    }

    /** Returns true if a put can fail because of the store's state. Most puts cannot. */
    static boolean dependsOnState(PutRequest request) {
        return request.getLease() != 0 || request.getIgnoreValue() || request.getIgnoreLease();
    }

    private void begin() {
        key.clear();
        value.clear();
        keyCopy = null;
        lease = 0;
        prevKv = ignoreValue = ignoreLease = false;
    }

    private void take(ByteBuffer request) {
        switch (reader.field()) {
            case PutRequest.KEY_FIELD_NUMBER -> key.of(request, reader.from(), reader.to());
            case PutRequest.VALUE_FIELD_NUMBER -> value.of(request, reader.from(), reader.to());
            case PutRequest.LEASE_FIELD_NUMBER -> lease = reader.number();
            case PutRequest.PREV_KV_FIELD_NUMBER -> prevKv = reader.bool();
            case PutRequest.IGNORE_VALUE_FIELD_NUMBER -> ignoreValue = reader.bool();
            case PutRequest.IGNORE_LEASE_FIELD_NUMBER -> ignoreLease = reader.bool();
            default -> {
                // Ignore unknown fields, as protobuf does.
            }
        }
    }

    /**
     * Runs the checks that do not need the store. Copies nothing unless the key is very long.
     *
     * @throws RequestException if the request is invalid
     */
    public PutCommand check() {
        if (key.length() == 0) {
            throw new RequestException(EtcdError.EMPTY_KEY);
        }
        if (KeyLimit.mayExceed(key.length())) {
            KeyLimit.check(key());
        }
        if (ignoreValue && value.length() != 0) {
            throw new RequestException(EtcdError.VALUE_PROVIDED);
        }
        if (ignoreLease && lease != 0) {
            throw new RequestException(EtcdError.LEASE_PROVIDED);
        }
        return this;
    }

    /** Returns a copy of the key, which the caller may keep. */
    public byte[] key() {
        byte[] copy = keyCopy;
        if (copy == null) {
            copy = key.copy();
            keyCopy = copy;
        }
        return copy;
    }

    int keyLength() {
        return key.length();
    }

    /** Returns the value as a slice of the request. */
    RequestSlice value() {
        return value;
    }

    /** Returns the lease to attach the key to, or 0. */
    public long lease() {
        return lease;
    }

    /** Returns true if the response must include the previous version. */
    public boolean prevKv() {
        return prevKv;
    }

    /** Returns true if the put keeps the current value. */
    public boolean ignoreValue() {
        return ignoreValue;
    }

    /** Returns true if the put keeps the current lease. */
    public boolean ignoreLease() {
        return ignoreLease;
    }
}
