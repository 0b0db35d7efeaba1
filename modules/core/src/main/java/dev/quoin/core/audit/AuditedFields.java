package dev.quoin.core.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.core.wire.WireException;
import dev.quoin.core.wire.WireReader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a message that may be audited. The audit code never reads the other fields, because they hold secrets,
 * stored values or irrelevant data.
 */
final class AuditedFields {
    /** Audits no field. */
    static final AuditedFields NOTHING = new AuditedFields();

    private static final int HIGHEST_FIELD = 64;

    private final @Nullable Field[] fields = new Field[HIGHEST_FIELD + 1];
    private int key = -1;
    private int end = -1;

    /** Records the field at the reader's position. */
    private interface Field {
        void take(ByteBuffer message, WireReader at, AuditTargets targets);
    }

    /** Declares a field as a key, or as the first key of a range. */
    AuditedFields key(int field) {
        key = field;
        return this;
    }

    /** Declares two fields as the first key and the exclusive end of a range. */
    AuditedFields range(int first, int endField) {
        end = endField;
        return key(first);
    }

    /** Declares a numeric field. */
    AuditedFields number(String name, int field) {
        return add(field, (message, at, targets) -> targets.detail(name, at.number()));
    }

    /** Declares an ID field, which is shown in hexadecimal as in etcd. */
    AuditedFields id(String name, int field) {
        return add(field, (message, at, targets) -> targets.detail(name, Long.toHexString(at.number())));
    }

    /** Declares a string field. */
    AuditedFields text(String name, int field) {
        return add(field, (message, at, targets) -> targets.detail(name, new String(at.bytes(), UTF_8)));
    }

    /** Declares a nested message. */
    AuditedFields inside(int field, AuditedFields inner) {
        return add(field, (message, at, targets) -> inner.read(message, at.from(), at.to(), targets));
    }

    private AuditedFields add(int number, Field field) {
        fields[number] = field;
        return this;
    }

    /** Extracts the targets of a request. For a malformed request, returns those decoded before the error. */
    AuditTargets of(ByteBuffer request) {
        if (this == NOTHING) {
            return AuditTargets.NOTHING;
        }
        AuditTargets targets = new AuditTargets();
        try {
            read(request, request.position(), request.limit(), targets);
        } catch (WireException e) {
            // The handler reports the malformed request.
        }
        return targets;
    }

    private void read(ByteBuffer message, int from, int to, AuditTargets targets) {
        WireReader at = new WireReader().reset(message, from, to);
        int keyFrom = 0;
        int keyTo = 0;
        int endFrom = 0;
        int endTo = 0;
        while (at.next()) {
            int number = at.field();
            if (number == key) {
                keyFrom = at.from();
                keyTo = at.to();
            } else if (number == end) {
                endFrom = at.from();
                endTo = at.to();
            } else if (number <= HIGHEST_FIELD) {
                Field field = fields[number];
                if (field != null) {
                    field.take(message, at, targets);
                }
            }
        }
        if (keyFrom < keyTo || endFrom < endTo) {
            targets.range(message, keyFrom, keyTo, endFrom, endTo);
        }
    }
}
