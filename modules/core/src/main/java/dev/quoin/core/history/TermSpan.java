package dev.quoin.core.history;

import java.nio.ByteBuffer;

/**
 * Consecutive applied entries of one term. The term may have further entries on either side.
 *
 * @param requestIndex the index of the term's first request, {@link #NO_REQUEST} or {@link #UNKNOWN}
 * @param requestHash the hash of that request. A rolled-back quorum uses its terms again, but each request has a unique
 *     ID
 */
record TermSpan(long term, long firstIndex, long lastIndex, long requestIndex, long requestHash) {
    static final int BYTES = 5 * Long.BYTES;

    /** The term holds no request up to the span's end. */
    static final long NO_REQUEST = 0;

    /** The span may begin after the term's first request. */
    static final long UNKNOWN = -1;

    /** Returns this span with one more entry. */
    TermSpan with(long index, boolean isRequest, long hash) {
        return requestIndex == NO_REQUEST && isRequest
                ? new TermSpan(term, firstIndex, index, index, hash)
                : new TermSpan(term, firstIndex, index, requestIndex, requestHash);
    }

    /** Returns true if no log can hold both spans. Terms never decrease along a log. */
    boolean contradicts(TermSpan other) {
        if (term == other.term) {
            return lacksRequestOf(other) || other.lacksRequestOf(this);
        }
        return term < other.term ? lastIndex >= other.firstIndex : other.lastIndex >= firstIndex;
    }

    private boolean lacksRequestOf(TermSpan other) {
        if (other.requestIndex <= NO_REQUEST || requestIndex == UNKNOWN) {
            return false;
        }
        return requestIndex == NO_REQUEST ? lastIndex >= other.requestIndex : requestHash != other.requestHash;
    }

    void writeTo(ByteBuffer target) {
        target.putLong(term).putLong(firstIndex).putLong(lastIndex);
        target.putLong(requestIndex).putLong(requestHash);
    }

    static TermSpan read(ByteBuffer source) {
        return new TermSpan(source.getLong(), source.getLong(), source.getLong(), source.getLong(), source.getLong());
    }
}
