package dev.quoin.api.internal;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Converts PKCS #1 and SEC 1 keys to the formats that the JDK reads: PKCS #8, or X.509 for public keys. */
public final class Pkcs8 {
    private static final int SEQUENCE = 0x30;
    private static final int BIT_STRING = 0x03;
    private static final int OCTET_STRING = 0x04;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int CURVE_FIELD = 0xa0;
    private static final byte[] VERSION_0 = {2, 1, 0};
    private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

    private Pkcs8() {}

    /**
     * Wraps an algorithm-specific private key in a PKCS #8 structure. {@code algorithm} is the DER-encoded algorithm
     * identifier.
     */
    public static byte[] of(byte[] algorithm, byte[] key) {
        return der(SEQUENCE, VERSION_0, algorithm, der(OCTET_STRING, key));
    }

    /** Converts a PKCS #1 key. */
    public static byte[] ofRsa(byte[] pkcs1) {
        return of(RSA, pkcs1);
    }

    /** Converts a PKCS #1 public key to an X.509 {@code SubjectPublicKeyInfo}. */
    public static byte[] x509OfRsa(byte[] pkcs1) {
        byte[] unusedBits = {0};
        return der(SEQUENCE, RSA, der(BIT_STRING, unusedBits, pkcs1));
    }

    /** Converts a SEC 1 key, or returns null if the key does not name its curve. */
    public static byte @Nullable [] ofEc(byte[] sec1) {
        // The key is a sequence of a version, the private value and then the curve.
        int at = sec1.length < 2 ? sec1.length : 2 + (sec1[1] < 0 ? sec1[1] & 0x7f : 0);
        while (at + 2 < sec1.length && sec1[at + 1] >= 0) {
            int end = at + 2 + sec1[at + 1];
            if ((sec1[at] & 0xff) == CURVE_FIELD && sec1[at + 2] == OBJECT_IDENTIFIER && end <= sec1.length) {
                return of(der(SEQUENCE, EC, Arrays.copyOfRange(sec1, at + 2, end)), sec1);
            }
            at = end;
        }
        return null;
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < 0x80) {
            out.write(length);
        } else {
            int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / 8;
            out.write(0x80 | bytes);
            for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
                out.write(length >>> shift);
            }
        }
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
