package dev.quoin.tests.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/** Builds and splits inputs. Every byte sequence is a valid input. */
public final class Inputs {
    /** The value of an option byte that makes a target repair checksums. */
    public static final int REPAIR = 1;

    /** Parts have a separator instead of a length, so that a mutation can resize one part and leave the rest intact. */
    private static final String SEPARATOR = "\u00f5||\u00f5";

    private Inputs() {}

    /** Returns the first byte, which usually selects an option, or 0 for an empty input. */
    public static int first(byte[] input) {
        return input.length == 0 ? 0 : input[0] & 0xff;
    }

    /** Returns a copy of the bytes after the first. */
    public static byte[] rest(byte[] input) {
        return Arrays.copyOfRange(input, Math.min(1, input.length), input.length);
    }

    /** Returns true if the first byte asks for valid checksums, as 75% of its values do. */
    public static boolean repairs(byte[] input) {
        return first(input) % 4 != 0;
    }

    public static byte[] prefixed(int first, byte[] rest) {
        return ByteBuffer.allocate(1 + rest.length).put((byte) first).put(rest).array();
    }

    public static byte[] concat(List<byte[]> parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        parts.forEach(all::writeBytes);
        return all.toByteArray();
    }

    /** Joins parts so that {@link #split} returns them. */
    public static byte[] join(List<byte[]> parts) {
        return bytes(parts.stream().map(part -> new String(part, ISO_8859_1)).collect(Collectors.joining(SEPARATOR)));
    }

    /** Splits an input into at least one and at most {@code limit} parts. */
    public static List<byte[]> split(byte[] input, int limit) {
        String text = new String(input, ISO_8859_1);
        List<byte[]> parts = new ArrayList<>();
        int from = 0;
        for (int end; parts.size() + 1 < limit && (end = text.indexOf(SEPARATOR, from)) >= 0; ) {
            parts.add(Arrays.copyOfRange(input, from, end));
            from = end + SEPARATOR.length();
        }
        parts.add(Arrays.copyOfRange(input, from, input.length));
        return parts;
    }

    /** Cuts bytes into chunks of one size, as a network might deliver them. */
    public static List<byte[]> chunks(byte[] bytes, int size) {
        List<byte[]> chunks = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += size) {
            chunks.add(Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + size)));
        }
        return chunks;
    }

    /** Returns one byte for each character. */
    public static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    public static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    public static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    public static int crc32c(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
