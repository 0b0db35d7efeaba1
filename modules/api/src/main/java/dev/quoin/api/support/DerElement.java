package dev.quoin.api.support;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A DER element, whose content follows a header of the given length. Malformed input causes a runtime exception. */
record DerElement(byte[] encoded, int header) {
    /** Returns the elements of an extension, which is a sequence inside an octet string. */
    static List<DerElement> extension(X509Certificate certificate, String id) {
        byte[] value = certificate.getExtensionValue(id);
        return value == null
                ? List.of()
                : DerElement.read(ByteBuffer.wrap(value)).children().getFirst().children();
    }

    static DerElement read(ByteBuffer in) {
        int start = in.position();
        int first = in.position(start + 1).get();
        int length = Math.max(first, 0);
        for (int left = first < 0 ? first & 0x7f : 0; left > 0; left--) {
            length = Math.multiplyExact(length, 256) + (in.get() & 0xff);
        }
        int content = in.position();
        byte[] encoded = new byte[in.position(content + length).position() - start];
        in.get(start, encoded);
        return new DerElement(encoded, content - start);
    }

    int tag() {
        return encoded[0] & 0x1f;
    }

    byte[] content() {
        return Arrays.copyOfRange(encoded, header, encoded.length);
    }

    String text() {
        return new String(content(), StandardCharsets.US_ASCII);
    }

    List<DerElement> children() {
        List<DerElement> children = new ArrayList<>();
        ByteBuffer content = ByteBuffer.wrap(encoded).position(header);
        while (content.hasRemaining()) {
            children.add(read(content));
        }
        return children;
    }
}
