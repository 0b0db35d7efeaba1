package dev.quoin.core.caller;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.core.wire.PrivateFields;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.internal.RequestHeader;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A user, and the auth revision at which the user was authenticated. Both are stored in the log with the user's
 * request.
 */
public final class Caller {
    /** The caller if the client sent no credentials or authentication is disabled. */
    public static final Caller ANONYMOUS = new Caller("", 0, false, null);

    /**
     * The number of the field that holds the trace mark, which identifies a traced request. Quoin adds this field to
     * etcd's {@code RequestHeader}. Members without tracing ignore the field.
     */
    public static final int MARK_FIELD_NUMBER = PrivateFields.NUMBER;

    private final String username;
    private final long authRevision;
    private final boolean fromProvider;
    private final byte[] headerFields;
    private final byte @Nullable [] mark;

    private Caller(String username, long authRevision, boolean fromProvider, byte @Nullable [] mark) {
        this.mark = mark;
        this.fromProvider = fromProvider;
        this.username = username;
        this.authRevision = authRevision;
        WireBuffer fields = new WireBuffer(username.length() + 16)
                .bytes(RequestHeader.USERNAME_FIELD_NUMBER, username.getBytes(UTF_8))
                .varint(RequestHeader.AUTH_REVISION_FIELD_NUMBER, authRevision);
        this.headerFields = (mark == null ? fields : fields.bytes(MARK_FIELD_NUMBER, mark)).toByteArray();
    }

    /** Returns a caller. Reuse the instance for requests of the same user, because it caches its encoded form. */
    public static Caller of(String username, long authRevision) {
        return username.isEmpty() && authRevision == 0 ? ANONYMOUS : new Caller(username, authRevision, false, null);
    }

    /** Returns a user named by an authentication provider's token. The user need not exist in this cluster. */
    public static Caller fromProvider(String username, long authRevision) {
        return new Caller(username, authRevision, true, null);
    }

    /** Returns a copy with a trace mark. */
    public Caller marked(byte[] with) {
        return new Caller(username, authRevision, fromProvider, with);
    }

    /** Returns the trace mark, or null. */
    public byte @Nullable [] mark() {
        return mark;
    }

    /** Returns the user name, which is empty for {@link #ANONYMOUS}. */
    public String username() {
        return username;
    }

    /** Returns the auth revision, which is 0 for {@link #ANONYMOUS}. */
    public long authRevision() {
        return authRevision;
    }

    /**
     * Returns true if the user was identified by an authentication provider's token. This is known only on the member
     * that received the call.
     */
    public boolean isFromProvider() {
        return fromProvider;
    }

    /** Returns true if the caller has a user name. */
    public boolean isKnown() {
        return !username.isEmpty();
    }

    /** Returns the encoded {@code RequestHeader} fields that identify the user. The array must not be modified. */
    public byte[] headerFields() {
        return headerFields;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Caller that && username.equals(that.username) && authRevision == that.authRevision;
    }

    @Override
    public int hashCode() {
        return Objects.hash(username, authRevision);
    }

    @Override
    public String toString() {
        return isKnown() ? username : "anonymous";
    }
}
