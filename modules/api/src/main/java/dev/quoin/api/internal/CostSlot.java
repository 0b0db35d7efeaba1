package dev.quoin.api.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One minute in a member's cost file, which the member writes and {@code quoinctl} reads. The file is a sequence of
 * independent slots; see docs/internals/formats/server.md.
 *
 * @param endMillis the member's clock when it saved the minute
 * @param head the encoded {@code CostMinute} without its number and its rows
 * @param rows the encoded rows of each grouping
 */
@SuppressWarnings("ArrayRecordComponent") // Slots are never compared.
public record CostSlot(long memberId, String memberName, long number, long endMillis, byte[] head, List<byte[]> rows) {
    /** The file's name in the directory {@code member}. */
    public static final String FILE = "costs";

    /** The maximum number of slots in the file. */
    public static final int SLOTS = 121;

    /** The distance between two slots. */
    public static final int BYTES = 48 << 10;

    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 11;
    private static final String OWNER = "a cost file";

    /**
     * A slot that was read.
     *
     * @param isCurrent false if the slot is not encrypted as a new one would be
     */
    public record Decoded(CostSlot slot, boolean isCurrent) {}

    /** Returns the cipher for new slots, or null if they are not encrypted. */
    public static @Nullable Seal newSeal(Sealing sealing) {
        return sealing.isOn() ? sealing.create(OWNER) : null;
    }

    /** Returns the bytes of the slot. They must not be written if they exceed {@link #BYTES}. */
    public byte[] encode(@Nullable Seal seal) {
        List<byte[]> parts = new ArrayList<>(List.of(memberName.getBytes(UTF_8), head));
        parts.addAll(rows);
        ByteBuffer plain = ByteBuffer.allocate(3 * Long.BYTES
                        + parts.stream()
                                .mapToInt(part -> Integer.BYTES + part.length)
                                .sum())
                .putLong(memberId)
                .putLong(number)
                .putLong(endMillis);
        parts.forEach(part -> plain.putInt(part.length).put(part));
        byte[] keyHeader = seal == null ? new byte[0] : seal.header();
        byte[] body = seal == null ? plain.array() : seal.seal(0, plain.array());
        ByteBuffer slot = ByteBuffer.allocate(HEADER_BYTES + keyHeader.length + body.length)
                .putInt(0)
                .put(VERSION)
                .putShort((short) keyHeader.length)
                .putInt(body.length)
                .put(keyHeader)
                .put(body);
        return slot.putInt(0, checksum(slot.array(), slot.capacity())).array();
    }

    /**
     * Decodes the bytes at the position of a slot.
     *
     * @param file the file's name, for error messages
     * @return null if the slot has never been written
     * @throws IOException if the slot is damaged, has an unknown version, or needs another key
     */
    public static @Nullable Decoded decode(Path file, byte[] bytes, Sealing sealing) throws IOException {
        if (Arrays.equals(bytes, new byte[bytes.length])) {
            return null;
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            int checksum = in.getInt();
            byte version = in.get();
            int keyBytes = in.getShort();
            int bodyBytes = in.getInt();
            byte[] keyHeader = take(in, keyBytes);
            byte[] body = take(in, bodyBytes);
            if (checksum != checksum(bytes, in.position())) {
                throw damaged(file);
            }
            if (version != VERSION) {
                throw new IOException(
                        file + " has format " + version + ", but this version supports format " + VERSION);
            }
            if (keyBytes == 0) {
                return new Decoded(parse(body), !sealing.isOn());
            }
            Seal seal = sealing.open(file, keyHeader, OWNER);
            byte[] plain = seal.open(0, body);
            if (plain == null) {
                throw damaged(file);
            }
            return new Decoded(parse(plain), sealing.isOn() && seal.isCurrent());
        } catch (BufferUnderflowException e) {
            throw damaged(file);
        }
    }

    private static CostSlot parse(byte[] plain) {
        ByteBuffer in = ByteBuffer.wrap(plain);
        long memberId = in.getLong();
        long number = in.getLong();
        long endMillis = in.getLong();
        String name = new String(take(in, in.getInt()), UTF_8);
        byte[] head = take(in, in.getInt());
        List<byte[]> rows = new ArrayList<>();
        while (in.hasRemaining()) {
            rows.add(take(in, in.getInt()));
        }
        return new CostSlot(memberId, name, number, endMillis, head, rows);
    }

    private static byte[] take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static int checksum(byte[] slot, int end) {
        CRC32C crc = new CRC32C();
        crc.update(slot, Integer.BYTES, end - Integer.BYTES);
        return (int) crc.getValue();
    }

    private static IOException damaged(Path file) {
        return new IOException(file + " has a damaged minute");
    }

    /** Returns the encoded rows of a grouping, which are empty if the writer did not have that grouping. */
    public byte[] rowsOf(int grouping) {
        return grouping < rows.size() ? rows.get(grouping) : new byte[0];
    }

    /** Returns a copy with another number. */
    public CostSlot withNumber(long other) {
        return new CostSlot(memberId, memberName, other, endMillis, head, rows);
    }
}
