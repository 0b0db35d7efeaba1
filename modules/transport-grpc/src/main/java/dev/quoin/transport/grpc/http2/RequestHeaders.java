package dev.quoin.transport.grpc.http2;

import io.netty.handler.codec.EmptyHeaders;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The headers of one request in arrival order. They are stored in an array instead of a hash table, because they are
 * read only once. The strings come from the HPACK tables, so a repeated header is the same object in every request.
 */
public final class RequestHeaders extends EmptyHeaders<CharSequence, CharSequence, Http2Headers>
        implements Http2Headers {
    private static final AsciiString METHOD = AsciiString.cached(":method");
    private static final AsciiString PATH = AsciiString.cached(":path");
    private static final int STRING_OVERHEAD = 40;

    private CharSequence[] fields = new CharSequence[20];
    private int size;
    private @Nullable CharSequence method;
    private @Nullable CharSequence path;

    @Override
    public Http2Headers add(CharSequence name, CharSequence value) {
        if (size == fields.length) {
            fields = Arrays.copyOf(fields, size * 2);
        }
        fields[size++] = name;
        fields[size++] = value;
        if (!name.isEmpty() && name.charAt(0) == ':') {
            pseudo(name, value);
        }
        return this;
    }

    private void pseudo(CharSequence name, CharSequence value) {
        if (PATH.contentEquals(name)) {
            require(path == null, name);
            path = value;
        } else if (METHOD.contentEquals(name)) {
            require(method == null, name);
            method = value;
        }
    }

    /**
     * Rejects a repeated header. Netty turns the exception into a stream error after decoding the remaining headers.
     */
    private static void require(boolean first, CharSequence name) {
        if (!first) {
            throw new IllegalArgumentException("repeated header " + name);
        }
    }

    /** The HTTP method. */
    @Override
    public @Nullable CharSequence method() {
        return method;
    }

    /** The path. */
    @Override
    public @Nullable CharSequence path() {
        return path;
    }

    /** Returns the first value of a header, or null. */
    public @Nullable CharSequence value(CharSequence name) {
        for (int i = 0; i < size; i += 2) {
            CharSequence field = fields[i];
            if (field == name || (field.length() == name.length() && AsciiString.contentEquals(field, name))) {
                return fields[i + 1];
            }
        }
        return null;
    }

    /** Returns the heap that the headers use beyond the strings that they share with an earlier request. */
    public int heapBytes(@Nullable RequestHeaders earlier) {
        int bytes = fields.length * Integer.BYTES;
        for (int i = 0; i < size; i++) {
            if (earlier == null || i >= earlier.size || earlier.fields[i] != fields[i]) {
                bytes += fields[i].length() + STRING_OVERHEAD;
            }
        }
        return bytes;
    }

    /** Visits all headers in order. */
    public void each(BiConsumer<CharSequence, CharSequence> visitor) {
        for (int i = 0; i < size; i += 2) {
            visitor.accept(fields[i], fields[i + 1]);
        }
    }

    @Override
    public int size() {
        return size / 2;
    }

    @Override
    public boolean isEmpty() {
        return size == 0;
    }

    // The rest of Netty's interface is for clients and proxies.

    @Override
    public Iterator<CharSequence> valueIterator(CharSequence name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean contains(CharSequence name, CharSequence value, boolean caseInsensitive) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Http2Headers method(CharSequence value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Http2Headers scheme(CharSequence value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Http2Headers authority(CharSequence value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Http2Headers path(CharSequence value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Http2Headers status(CharSequence value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public @Nullable CharSequence scheme() {
        return value(PseudoHeaderName.SCHEME.value());
    }

    @Override
    public @Nullable CharSequence authority() {
        return value(PseudoHeaderName.AUTHORITY.value());
    }

    @Override
    public @Nullable CharSequence status() {
        return null;
    }
}
