package dev.quoin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Consecutive commands of a timeline. A segment without commands records that nothing happened until its end.
 *
 * @param id a random number that the next segment repeats
 * @param previousId the ID of the previous segment, or 0 in the first
 * @param start the end of the previous segment
 * @param end the last command so far, and the time until which the timeline is complete
 * @param digest identifies the last command so far; see {@link CommandCursor#digest}
 * @param minLeaseTtl the uploader's minimum lease TTL in seconds, the only setting that changes what a command does
 * @param origin the reason why the timeline was started
 * @param base the file name of the newest complete base, or an empty string
 * @param records the command records
 */
public record Segment(
        long id,
        long previousId,
        Point start,
        Point end,
        long digest,
        long minLeaseTtl,
        String origin,
        String base,
        ByteBuffer records) {
    /** Returns a new cursor over the commands. */
    public CommandCursor commands() {
        return new CommandCursor(records);
    }

    /** Returns this segment without its commands, to keep it in memory cheaply. */
    public Segment header() {
        return new Segment(id, previousId, start, end, digest, minLeaseTtl, origin, base, ByteBuffer.allocate(0));
    }

    @SuppressWarnings("ByteBufferBackingArray") // The uploader wraps an array.
    void writeTo(OutputStream target) throws IOException {
        DataOutputStream out = new DataOutputStream(target);
        out.writeLong(id);
        out.writeLong(previousId);
        for (Point point : List.of(start, end)) {
            out.writeLong(point.index());
            out.writeLong(point.revision());
            out.writeLong(point.time());
        }
        out.writeLong(digest);
        out.writeLong(minLeaseTtl);
        out.writeUTF(origin);
        out.writeUTF(base);
        out.write(records.array(), records.arrayOffset() + records.position(), records.remaining());
    }

    static Segment decode(String name, ByteBuffer in) throws DamagedObjectException {
        try {
            return new Segment(
                    in.getLong(),
                    in.getLong(),
                    point(in),
                    point(in),
                    in.getLong(),
                    in.getLong(),
                    text(in),
                    text(in),
                    in.slice());
        } catch (BufferUnderflowException e) {
            throw new DamagedObjectException(name, "is not a segment");
        }
    }

    private static Point point(ByteBuffer in) {
        return new Point(in.getLong(), in.getLong(), in.getLong());
    }

    private static String text(ByteBuffer in) {
        byte[] text = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(text);
        return new String(text, UTF_8);
    }
}
