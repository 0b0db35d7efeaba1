package dev.quoin.archive.s3;

import dev.quoin.api.transport.UrlAuthority;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;

/**
 * Selects a proxy from {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}. The SDK does not choose the
 * variable by the server's scheme, and does not match the domains and networks that are usual in {@code NO_PROXY}.
 */
final class Proxies {
    private static final String UNSUPPORTED_HOST =
            "the AWS SDK cannot use a host name that has an underscore, or whose last"
                    + " label starts with a digit: use an alias or the IP address";

    private final Map<String, String> variables;

    Proxies(Map<String, String> variables) {
        this.variables = variables;
    }

    /** Returns the configuration for a server. If no variable applies, the JVM's system properties do. */
    ProxyConfiguration of(URI server) {
        boolean secure = "https".equals(server.getScheme());
        String name = secure && !variable("HTTPS_PROXY").isEmpty() ? "HTTPS_PROXY" : "HTTP_PROXY";
        ProxyConfiguration.Builder proxy = ProxyConfiguration.builder().useEnvironmentVariablesValues(false);
        int port = UrlAuthority.port(server) >= 0 ? UrlAuthority.port(server) : secure ? 443 : 80;
        if (variable(name).isEmpty() || isDirect(UrlAuthority.host(server).toLowerCase(Locale.ROOT), port)) {
            return proxy.build();
        }
        URI url = url(name);
        proxy.useSystemPropertyValues(false)
                .endpoint(URI.create("http://" + url.getHost() + ":" + (url.getPort() < 0 ? 80 : url.getPort())));
        if (url.getUserInfo() != null) {
            String[] user = url.getUserInfo().split(":", 2);
            proxy.username(user[0]).password(user.length > 1 ? user[1] : "");
        }
        return proxy.build();
    }

    private String variable(String name) {
        String value = variables.getOrDefault(name, "").strip();
        return value.isEmpty()
                ? variables.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip()
                : value;
    }

    private URI url(String name) {
        String text = variable(name);
        try {
            URI url = new URI(text.contains("://") ? text : "http://" + text);
            if ("http".equalsIgnoreCase(url.getScheme()) && url.getHost() != null) {
                return url;
            }
            if (url.getHost() == null && !UrlAuthority.host(url).isEmpty()) {
                throw SdkClientException.create("invalid value for " + name + ": " + UNSUPPORTED_HOST);
            }
        } catch (URISyntaxException e) {
            // Reported below.
        }
        // The value is not repeated, because it may contain a password.
        throw SdkClientException.create("invalid value for " + name
                + ": expected http://HOST:PORT; to connect directly, add the endpoint to NO_PROXY");
    }

    private boolean isDirect(String host, int port) {
        InetAddress address = address(host);
        if (host.equals("localhost") || (address != null && address.isLoopbackAddress())) {
            return true;
        }
        return Stream.of(variable("NO_PROXY").toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                .map(entry -> entry.replaceFirst("^([^:]*|\\[.*\\]):" + port + "$", "$1"))
                .anyMatch(entry ->
                        entry.equals("*") || (address == null ? inDomain(host, entry) : inNetwork(address, entry)));
    }

    private static boolean inDomain(String host, String entry) {
        String domain = entry.replaceFirst("^\\*?\\.", "");
        return !domain.isEmpty() && (host.equals(domain) || host.endsWith("." + domain));
    }

    private static boolean inNetwork(InetAddress address, String entry) {
        String[] parts = entry.split("/", 2);
        InetAddress network = address(parts[0]);
        int length = address.getAddress().length;
        if (network == null || network.getAddress().length != length) {
            return false;
        }
        int bits = length * Byte.SIZE;
        int prefix = parts.length > 1 && parts[1].matches("[0-9]{1,3}") ? Integer.parseInt(parts[1]) : bits;
        BigInteger difference = new BigInteger(1, address.getAddress()).xor(new BigInteger(1, network.getAddress()));
        return difference.bitLength() <= bits - prefix;
    }

    /** Returns the address that the text spells, or null for a name. Never uses DNS. */
    private static @Nullable InetAddress address(String text) {
        try {
            return text.isEmpty() ? null : InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
