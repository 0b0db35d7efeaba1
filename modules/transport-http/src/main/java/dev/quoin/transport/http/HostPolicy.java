package dev.quoin.transport.http;

import dev.quoin.net.protocol.Browsers;
import dev.quoin.transport.http.wire.Exchange;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the Host header of requests without TLS. A web page can point its own host name at a member, and is then of
 * the same origin (DNS rebinding, CVE-2018-5702).
 *
 * <p>By default, only browsers are checked, because other clients reach a member under any name, through aliases and
 * proxies. Monitoring services often pose as browsers, so on other interfaces than loopback, probes are not checked.
 */
final class HostPolicy {
    private static final String ALL = "*";
    private static final Pattern PROBE = Pattern.compile("/(health|metrics|version|(livez|readyz)(/\\w+)?)");

    private final Set<String> whitelist = new HashSet<>();
    private final Set<String> ownNames = new HashSet<>();
    private final boolean isStrict;
    private final OriginPolicy origins;

    /**
     * Creates the policy of a port.
     *
     * @param servesApi false for the metrics and peer ports, whose probes and peers the whitelist does not restrict
     */
    HostPolicy(List<String> hosts, List<URI> listenUrls, boolean servesApi, OriginPolicy origins) {
        this.origins = origins;
        hosts.forEach(host -> whitelist.add(host.toLowerCase(Locale.ROOT)));
        isStrict = servesApi && !hosts.isEmpty();
        ownNames.add("localhost");
        ownNames.add(machineName());
        listenUrls.forEach(url -> ownNames.add(hostName(url.getAuthority())));
    }

    /** Reads the name without a DNS lookup, which could delay the start. */
    private static String machineName() {
        try {
            return hostName(
                    Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        } catch (IOException notLinux) {
            return "localhost";
        }
    }

    /** Refuses a request for an unknown host, and returns false. */
    boolean admit(Exchange exchange) {
        if (exchange.connection().tls() || whitelist.contains(ALL) || !isChecked(exchange)) {
            return true;
        }
        String host = hostName(exchange.header("host"));
        if (whitelist.contains(host) || cannotBeRebound(host)) {
            return true;
        }
        exchange.reject(
                421, "rejecting HTTP request to prevent DNS rebinding attacks; see --host-whitelist", """

                The Host header of your request names a host that is not known here.

                Either use TLS, then any host is accepted, or add the name to the whitelist:
                --host-whitelist=%s

                This protects against DNS rebinding (CVE-2018-5702).""".formatted(
                                host));
        return false;
    }

    private boolean isChecked(Exchange exchange) {
        if (isStrict) {
            return true;
        }
        // WebSocket libraries send an origin too, so a GET is judged by its other headers.
        boolean isBrowser = Browsers.isRead(exchange.method())
                ? Browsers.hasBrowserHeaders(exchange::header)
                : exchange.header("origin") != null;
        return isBrowser && (exchange.connection().isLoopback() || mayBeRebound(exchange));
    }

    private boolean mayBeRebound(Exchange exchange) {
        // Outside localhost, a browser sends this header only over TLS, which a proxy has then ended.
        return exchange.header("sec-fetch-site") == null
                && !origins.isListed(exchange)
                && !PROBE.matcher(exchange.target().path()).matches();
    }

    private boolean cannotBeRebound(String host) {
        return ownNames.contains(host)
                || host.endsWith(".localhost")
                || NetUtil.isValidIpV4Address(host)
                || NetUtil.isValidIpV6Address(host);
    }

    /** Returns the host of an authority in lower case, without port and brackets. */
    static String hostName(@Nullable String authority) {
        String host = authority == null ? "" : authority.toLowerCase(Locale.ROOT);
        int colon = host.lastIndexOf(':');
        boolean port = colon > host.lastIndexOf(']') && colon == host.indexOf(':', Math.max(host.lastIndexOf(']'), 0));
        String name = port ? host.substring(0, colon) : host;
        return name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name;
    }
}
