package dev.quoin.api.support;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Applies a CA's name constraints (RFC 5280, section 4.2.1.10) to subject alternative names. The JDK matches the names,
 * but its path validation omits the constraints of a trusted CA.
 */
final class NameConstraints {
    private static final String CONSTRAINTS = "2.5.29.30";
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";
    private static final int EXCLUDED_SUBTREES = 1;
    private static final int EMAIL = 1;
    private static final int DNS = 2;
    private static final int URI = 6;
    private static final int IP = 7;
    private static final Set<Integer> TYPES_OF_GO = Set.of(EMAIL, DNS, URI, IP);
    private static final byte OCTET_STRING = 0x04;
    private static final byte IA5_STRING = 0x16;

    private NameConstraints() {}

    /** Returns true if the CA may certify all names in the path. Malformed constraints permit nothing. */
    static boolean permit(X509Certificate authority, List<X509Certificate> path) {
        if (authority.getExtensionValue(CONSTRAINTS) == null) {
            return true;
        }
        try {
            X509CertSelector selector = new X509CertSelector();
            for (X509Certificate certificate : path) {
                for (Element name : extension(certificate, ALTERNATIVE_NAMES)) {
                    if (TYPES_OF_GO.contains(name.tag())) {
                        // The text form of this method refuses wildcards and underscores.
                        selector.addPathToName(name.tag(), name.retagged(name.tag() == IP ? OCTET_STRING : IA5_STRING));
                    }
                }
            }
            return selector.match(authority) && satisfyGo(authority, HostNames.of(path.getFirst()));
        } catch (IOException | RuntimeException malformed) {
            return false;
        }
    }

    /** Go also rejects critical constraints of other types, and a wildcard that covers an excluded name. */
    private static boolean satisfyGo(X509Certificate authority, HostNames hosts) {
        boolean critical = authority.getCriticalExtensionOIDs().contains(CONSTRAINTS);
        for (Element subtrees : extension(authority, CONSTRAINTS)) {
            for (Element subtree : subtrees.children()) {
                Element base = subtree.children().getFirst();
                boolean excludesHost =
                        subtrees.tag() == EXCLUDED_SUBTREES && base.tag() == DNS && hosts.cover(base.text());
                if (excludesHost || (critical && !TYPES_OF_GO.contains(base.tag()))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the elements of an extension, which is a sequence inside an octet string. */
    private static List<Element> extension(X509Certificate certificate, String id) {
        byte[] value = certificate.getExtensionValue(id);
        return value == null
                ? List.of()
                : Element.read(ByteBuffer.wrap(value)).children().getFirst().children();
    }

    /** A DER element, whose content follows a header of the given length. */
    private record Element(byte[] encoded, int header) {
        static Element read(ByteBuffer in) {
            int start = in.position();
            int first = in.position(start + 1).get();
            int length = Math.max(first, 0);
            for (int left = first < 0 ? first & 0x7f : 0; left > 0; left--) {
                length = Math.multiplyExact(length, 256) + (in.get() & 0xff);
            }
            int content = in.position();
            byte[] encoded = new byte[in.position(content + length).position() - start];
            in.get(start, encoded);
            return new Element(encoded, content - start);
        }

        int tag() {
            return encoded[0] & 0x1f;
        }

        byte[] retagged(byte tag) {
            return ByteBuffer.wrap(encoded.clone()).put(tag).array();
        }

        String text() {
            return new String(encoded, header, encoded.length - header, StandardCharsets.US_ASCII);
        }

        List<Element> children() {
            List<Element> children = new ArrayList<>();
            ByteBuffer content = ByteBuffer.wrap(encoded).position(header);
            while (content.hasRemaining()) {
                children.add(read(content));
            }
            return children;
        }
    }
}
