package dev.quoin.api.support;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads subject alternative names. The JDK returns none if it dislikes one of them, such as a URI without a scheme. */
final class AlternativeNames {
    static final String EXTENSION = "2.5.29.17";
    static final int EMAIL = 1;
    static final int DNS = 2;
    static final int URI = 6;
    static final int IP = 7;
    static final Set<Integer> TYPES_OF_GO = Set.of(EMAIL, DNS, URI, IP);

    /** The tag bits of a context-specific, primitive element. Go skips other elements. */
    private static final int PRIMITIVE = 0x80;

    private static final Pattern EMPTY_LABEL = Pattern.compile("[^:/]+://(?:\\.|[^/?#]*\\.(?:[./?#]|$))");

    private AlternativeNames() {}

    /** Returns the names of the types that Go knows. Throws a runtime exception if the encoding is malformed. */
    static List<DerElement> of(X509Certificate certificate) {
        return DerElement.extension(certificate, EXTENSION).stream()
                .filter(name -> TYPES_OF_GO.contains((name.encoded()[0] & 0xff) ^ PRIMITIVE))
                .toList();
    }

    /** Returns false if Go would refuse to parse the certificate because of a name. */
    static boolean areWellFormed(X509Certificate certificate) {
        try {
            return of(certificate).stream().allMatch(AlternativeNames::isWellFormed);
        } catch (RuntimeException malformed) {
            return false;
        }
    }

    private static boolean isWellFormed(DerElement name) {
        if (name.tag() == IP) {
            return name.content().length == 4 || name.content().length == 16;
        }
        return name.text().chars().allMatch(c -> c < 128)
                && (name.tag() != URI || !EMPTY_LABEL.matcher(name.text()).lookingAt());
    }
}
