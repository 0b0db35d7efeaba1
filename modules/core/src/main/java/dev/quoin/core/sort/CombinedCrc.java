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
    private static final long EVERY_FOURTH_BIT = 0x1111_1111_1111_1111L;

    /** The usual table of a CRC: each value of the lowest byte, multiplied by x^8. {@link #FACTORS} needs it. */
    private static final int[] REMAINDERS = remainders();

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
        // After the shift, the high half has the coefficients of x^0 to x^31, and the low half those of x^32 to x^63.
        long product = carrylessProduct(Integer.toUnsignedLong(a), Integer.toUnsignedLong(b)) << 1;
        int excess = (int) product;
        for (int i = 0; i < Integer.BYTES; i++) {
            excess = (excess >>> Byte.SIZE) ^ REMAINDERS[excess & 0xFF];
        }
        return (int) (product >>> Integer.SIZE) ^ excess;
    }

    /**
     * Multiplies two polynomials of 32 bits with integer multiplications. Each operand is split into 4 parts that keep
     * every fourth bit. At most 8 terms then add up in one place, so no carry reaches the next kept bit.
     */
    private static long carrylessProduct(long a, long b) {
        long product = 0;
        for (int place = 0; place < 4; place++) {
            long sum = 0;
            for (int i = 0; i < 4; i++) {
                sum ^= (a & (EVERY_FOURTH_BIT << i)) * (b & (EVERY_FOURTH_BIT << ((place - i) & 3)));
            }
            product |= sum & (EVERY_FOURTH_BIT << place);
        }
        return product;
    }

    private static int[] remainders() {
        int[] remainders = new int[256];
        for (int i = 0; i < remainders.length; i++) {
            int remainder = i;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                remainder = (remainder >>> 1) ^ (POLYNOMIAL & -(remainder & 1));
            }
            remainders[i] = remainder;
        }
        return remainders;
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
