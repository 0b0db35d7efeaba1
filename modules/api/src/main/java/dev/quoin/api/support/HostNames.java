package dev.quoin.api.support;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The hosts that a certificate is valid for. As in Go, only the IP addresses and DNS names among its subject
 * alternative names count.
 *
 * @param addresses the IP addresses
 * @param names the DNS names, in lower case, which may start with {@code *.}
 */
public record HostNames(List<InetAddress> addresses, List<String> names) {

    /** Returns the hosts of a certificate, or none if its names are malformed, which {@link EtcdTrust} rejects. */
    public static HostNames of(X509Certificate certificate) {
        List<InetAddress> addresses = new ArrayList<>();
        List<String> names = new ArrayList<>();
        try {
            for (DerElement name : AlternativeNames.of(certificate)) {
                if (name.tag() == AlternativeNames.DNS) {
                    names.add(name.text().toLowerCase(Locale.ROOT));
                } else if (name.tag() == AlternativeNames.IP) {
                    addresses.add(InetAddress.getByAddress(name.content()));
                }
            }
        } catch (UnknownHostException | RuntimeException malformed) {
            return new HostNames(List.of(), List.of());
        }
        return new HostNames(addresses, names);
    }

    /** Returns true if the certificate names no host. */
    public boolean isEmpty() {
        return addresses.isEmpty() && names.isEmpty();
    }

    /**
     * Returns true if the certificate is valid for the host.
     *
     * @param host a DNS name or an IP address, optionally in brackets
     */
    public boolean cover(String host) {
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        try {
            return addresses.contains(InetAddress.ofLiteral(bare));
        } catch (IllegalArgumentException e) {
            String name = withoutDot(bare.toLowerCase(Locale.ROOT));
            // As in Go, a pattern with a trailing dot matches only itself.
            return names.stream()
                    .anyMatch(
                            pattern -> pattern.endsWith(".") ? pattern.equalsIgnoreCase(bare) : matches(pattern, name));
        }
    }

    /** Matches a name against a pattern. A leading wildcard in the pattern matches only the first label of the name. */
    private static boolean matches(String pattern, String name) {
        if (!pattern.startsWith("*.")) {
            return pattern.equals(name);
        }
        int dot = name.indexOf('.');
        return dot > 0 && pattern.substring(1).equals(name.substring(dot));
    }

    private static String withoutDot(String name) {
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }
}
