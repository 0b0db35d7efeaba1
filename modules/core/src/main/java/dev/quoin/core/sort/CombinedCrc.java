package dev.quoin.core.sort;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Computes a CRC-32C from the CRCs and lengths of the parts of its input. Appending n bytes multiplies the CRC so far
 * by x^(8n) modulo the CRC's polynomial, and adds the CRC of those bytes. Used by one thread.
 */
public final class CombinedCrc {
    /** The polynomial. In this representation, the highest bit is the coefficient of x^0. */
    private static final int POLYNOMIAL = 0x82F63B78;

    private static final int ONE = 1 << 31;

    /** Element [d][i] is the factor for i * 256^d bytes. */
    private static final int[][] FACTORS = factors();

    private final CRC32C part = new CRC32C();
    private int value;

    /** Starts with an empty input. */
    public CombinedCrc() {}

    /** Returns the CRC of a part without appending it. */
    public int crcOf(ByteBuffer bytes) {
        part.reset();
        part.update(bytes.duplicate());
        return (int) part.getValue();
    }

    /** Appends bytes. */
    public void append(ByteBuffer bytes) {
        append(crcOf(bytes), bytes.remaining());
    }

    /** Appends a part that has the given CRC and length. */
    public void append(int crc, int length) {
        for (int digit = 0, rest = length; rest != 0; digit++, rest >>>= Byte.SIZE) {
            value = multiply(value, FACTORS[digit][rest & 0xFF]);
        }
        value ^= crc;
    }

    /** Returns the CRC of all parts. */
    public int value() {
        return value;
    }

    private static int multiply(int a, int b) {
        int product = 0;
        int shifted = b;
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            product ^= shifted & ((a << bit) >> 31);
            shifted = (shifted >>> 1) ^ (POLYNOMIAL & -(shifted & 1));
        }
        return product;
    }

    private static int[][] factors() {
        int[][] factors = new int[Integer.BYTES][256];
        int step = ONE >>> Byte.SIZE;
        for (int[] digit : factors) {
            int factor = ONE;
            for (int i = 0; i < digit.length; i++) {
                digit[i] = factor;
                factor = multiply(factor, step);
            }
            step = factor;
        }
        return factors;
    }
}
