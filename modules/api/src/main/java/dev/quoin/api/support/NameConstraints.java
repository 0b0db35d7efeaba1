package dev.quoin.api.support;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Applies a CA's name constraints (RFC 5280, section 4.2.1.10) to subject alternative names. The JDK's path validation
 * omits the constraints of a trusted CA, and matches URIs and mail domains differently from Go.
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
    private static final Pattern URI_HOST = Pattern.compile("[^:/]+://(?:[^/?#]*@)?([\\w.*~-]+)(?::\\d*)?(?:[/?#].*)?");
    private static final Pattern MAILBOX = Pattern.compile("[^@\"\\\\ ]+@([^@]+)");

    private NameConstraints() {}

    /** Returns true if the CA may certify all names in the path. Malformed constraints permit nothing. */
    static boolean permit(X509Certificate authority, List<X509Certificate> path) {
        if (authority.getExtensionValue(CONSTRAINTS) == null) {
            return true;
        }
        try {
            boolean critical = authority.getCriticalExtensionOIDs().contains(CONSTRAINTS);
            List<Element> names = path.stream()
                    .flatMap(certificate -> namesOf(certificate).stream())
                    .toList();
            List<Element> lists = extension(authority, CONSTRAINTS);
            return !lists.isEmpty() && lists.stream().allMatch(subtrees -> satisfy(names, subtrees, critical));
        } catch (RuntimeException malformed) {
            return false;
        }
    }

    /** Returns true if the certificate has an alternative name of a type that Go knows. */
    static boolean hasKnownName(X509Certificate certificate) {
        return !namesOf(certificate).isEmpty();
    }

    private static List<Element> namesOf(X509Certificate certificate) {
        return extension(certificate, ALTERNATIVE_NAMES).stream()
                .filter(name -> TYPES_OF_GO.contains(name.tag()))
                .toList();
    }

    /** Checks the names against the permitted or the excluded subtrees. Each subtree restricts only its own type. */
    private static boolean satisfy(List<Element> names, Element subtrees, boolean critical) {
        boolean excluded = subtrees.tag() == EXCLUDED_SUBTREES;
        List<Element> bases = subtrees.children().stream()
                .map(subtree -> subtree.children().getFirst())
                .toList();
        if (critical && !bases.stream().allMatch(base -> TYPES_OF_GO.contains(base.tag()))) {
            return false;
        }
        for (Element name : names) {
            Predicate<Element> contains = containing(name, excluded);
            List<Element> relevant =
                    bases.stream().filter(base -> base.tag() == name.tag()).toList();
            if (!relevant.isEmpty() && relevant.stream().anyMatch(contains) == excluded) {
                return false;
            }
        }
        return true;
    }

    /** Returns a test for the subtrees that contain a name. Throws if the name has no valid domain. */
    private static Predicate<Element> containing(Element name, boolean excluded) {
        if (name.tag() == IP) {
            return base -> isInNetwork(name.content(), base.content());
        }
        String text = name.text();
        String domain = (name.tag() == DNS ? text : group(name.tag() == URI ? URI_HOST : MAILBOX, text))
                .toLowerCase(Locale.ROOT);
        if (!domain.matches("[!-~]+")
                || ("." + domain + ".").contains("..")
                || (name.tag() == URI && domain.matches("[0-9.]+"))) {
            throw new IllegalArgumentException("not a domain: " + domain);
        }
        return base -> {
            String subtree = base.text().toLowerCase(Locale.ROOT);
            if (name.tag() == EMAIL && subtree.contains("@")) {
                return text.equalsIgnoreCase(subtree) && text.regionMatches(0, base.text(), 0, text.indexOf('@'));
            }
            boolean wildcardReaches =
                    excluded && domain.startsWith("*") && parent(domain).equals(parent(subtree));
            return wildcardReaches
                    || subtree.isEmpty()
                    || domain.equals(subtree)
                    || domain.endsWith(subtree.startsWith(".") ? subtree : "." + subtree);
        };
    }

    private static String parent(String domain) {
        return domain.substring(domain.indexOf('.') + 1);
    }

    private static String group(Pattern pattern, String name) {
        Matcher parts = pattern.matcher(name);
        if (!parts.matches()) {
            throw new IllegalArgumentException("no domain in " + name);
        }
        return parts.group(1);
    }

    /** A network is an address followed by its mask. */
    private static boolean isInNetwork(byte[] address, byte[] network) {
        return network.length == 2 * address.length
                && IntStream.range(0, address.length)
                        .allMatch(i -> ((address[i] ^ network[i]) & network[address.length + i]) == 0);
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

        byte[] content() {
            return Arrays.copyOfRange(encoded, header, encoded.length);
        }

        String text() {
            return new String(content(), StandardCharsets.US_ASCII);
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
