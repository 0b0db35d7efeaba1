package dev.quoin.net.tls;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The DNS names and IP addresses for which a certificate is valid. Used only to explain failures in the log, never to
 * decide whether to trust a certificate.
 */
record CertificateHosts(List<String> hosts) {
    private static final Integer DNS_NAME = 2;
    private static final Integer IP_ADDRESS = 7;

    static CertificateHosts of(X509Certificate certificate) throws CertificateParsingException {
        List<String> hosts = new ArrayList<>();
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names != null) {
            for (List<?> name : names) {
                if (DNS_NAME.equals(name.getFirst()) || IP_ADDRESS.equals(name.getFirst())) {
                    hosts.add(String.valueOf(name.get(1)));
                }
            }
        }
        return new CertificateHosts(hosts);
    }

    /** Returns true if the certificate is valid for the host of a URL. */
    boolean covers(String host) {
        String exact = normalized(host);
        String wildcard = host.replaceFirst("^[^.]+", "*");
        return hosts.stream().anyMatch(name -> name.equalsIgnoreCase(exact) || name.equalsIgnoreCase(wildcard));
    }

    private static String normalized(String host) {
        try {
            return InetAddress.ofLiteral(host).getHostAddress();
        } catch (IllegalArgumentException notAnAddress) {
            return host;
        }
    }

    @Override
    public String toString() {
        return hosts.isEmpty() ? "no host" : String.join(", ", hosts);
    }
}
