package dev.quoin.tests.torture.validator;

import dev.quoin.tests.torture.service.Postgres;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Converts a shared log in PostgreSQL to the format of {@code quoinutl log dump}. It decodes the records independently
 * of the engine. The log must be complete and unencrypted, and must have no membership change.
 */
final class SharedLogDump {
    private static final int COMMAND = 1;
    private static final int FOUNDING = 2;
    private static final int CLAIM = 4;

    /** A record begins with its kind, the writer's member ID and the writer's incarnation. */
    private static final int TERM_OFFSET = 1 + Long.BYTES + Integer.BYTES;

    /** The body of a founding record begins with the cluster ID and the first index. */
    private static final int FOUNDING_TERM_OFFSET = 2 * Long.BYTES;

    private static final long NOT_FOUNDED = -1;

    private SharedLogDump() {}

    /** Returns the commands that members apply, numbered from 1. There are none if the log was trimmed. */
    static String of(Postgres database) {
        String rows = database.sql("SELECT encode(record, 'hex') FROM quoin_log WHERE record <> '' ORDER BY position");
        StringBuilder entries = new StringBuilder();
        long term = NOT_FOUNDED;
        long index = 0;
        for (String row : rows.lines().toList()) {
            byte[] bytes = HexFormat.of().parseHex(row);
            ByteBuffer in = ByteBuffer.wrap(bytes).position(TERM_OFFSET);
            long recordTerm = varint(in);
            var _ = varint(in); // the sequence number
            if (term == NOT_FOUNDED) {
                term = bytes[0] == FOUNDING ? in.getLong(in.position() + FOUNDING_TERM_OFFSET) : NOT_FOUNDED;
            } else if (bytes[0] == CLAIM && recordTerm == term + 1) {
                term = recordTerm;
            } else if (bytes[0] == COMMAND && (recordTerm == 0 || recordTerm == term)) {
                byte[] command = Arrays.copyOfRange(bytes, in.position(), bytes.length);
                index++;
                entries.append("{\"index\":" + index + ",\"term\":" + term + ",\"type\":0,\"data\":\"")
                        .append(Base64.getEncoder().encodeToString(command))
                        .append("\"}\n");
            }
        }
        return "{\"commit\":" + index + "}\n" + entries;
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
