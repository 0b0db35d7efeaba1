package dev.quoin.core.audit;

import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The key ranges and other objects, such as users and leases, that a request refers to. The size of this object is
 * bounded, because audit records are queued in memory. Ranges beyond the limit are counted but not stored. Not modified
 * after publication.
 */
public final class AuditTargets {
    /** The empty targets, for a request that refers to no key or other object. */
    public static final AuditTargets NOTHING = new AuditTargets();

    static final int MAX_RANGES = 64;
    static final int MAX_KEY_BYTES = 2048;
    private static final int MAX_DETAILS = 8;
    private static final int MAX_TEXT = 256;
    private static final byte[] NO_END = {};

    private final List<Range> ranges = new ArrayList<>(1);
    private List<Detail> details = List.of();
    private int bytes;
    private int leftOut;

    AuditTargets() {}

    /** Extracts the targets of a request. */
    public static AuditTargets of(EtcdMethods method, ByteBuffer request) {
        return AuditedRequests.of(method).of(request);
    }

    /**
     * A key range in the API's notation.
     *
     * @param key the first key
     * @param end the exclusive end; empty for a single key, one zero byte for all keys from {@code key} on
     * @param cut whether the key or the end was truncated to fit the size limit
     */
    public record Range(byte[] key, byte[] end, boolean cut) {}

    /**
     * A target other than a key range. {@code name} is its name in the API, and {@code value} is a string or a number.
     */
    public record Detail(String name, Object value) {}

    /** Returns the key ranges in request order. */
    public List<Range> ranges() {
        return ranges;
    }

    /** Returns the number of ranges omitted because of the size limits. */
    public int leftOut() {
        return leftOut;
    }

    /** Returns the targets other than key ranges. */
    public List<Detail> details() {
        return details;
    }

    /** Adds a range, given as offsets into a message. An empty end means a single key. */
    void range(ByteBuffer message, int from, int to, int endFrom, int endTo) {
        if (ranges.size() == MAX_RANGES || bytes == MAX_KEY_BYTES) {
            leftOut++;
            return;
        }
        byte[] key = copy(message, from, to);
        byte[] end = endFrom == endTo ? NO_END : copy(message, endFrom, endTo);
        ranges.add(new Range(key, end, key.length < to - from || end.length < endTo - endFrom));
    }

    private byte[] copy(ByteBuffer message, int from, int to) {
        byte[] copy = new byte[Math.min(to - from, MAX_KEY_BYTES - bytes)];
        message.get(from, copy);
        bytes += copy.length;
        return copy;
    }

    void detail(String name, Object value) {
        if (details.isEmpty()) {
            details = new ArrayList<>(2);
        }
        if (details.size() < MAX_DETAILS) {
            boolean cut = value instanceof String text && text.length() > MAX_TEXT;
            details.add(new Detail(name, cut ? ((String) value).substring(0, MAX_TEXT) : value));
        }
    }
}
