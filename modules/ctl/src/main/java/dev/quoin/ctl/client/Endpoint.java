package dev.quoin.ctl.client;

import dev.quoin.ctl.text.NativeText;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * A member's client endpoint.
 *
 * @param text the endpoint as the user gave it
 * @param address the host and port, or the path of a Unix socket
 * @param authority the name that the server's certificate is verified against
 * @param socket whether the address is the path of a Unix socket
 * @param security whether TLS is required, disabled, or determined by the flags
 */
public record Endpoint(String text, String address, String authority, boolean socket, Security security) {

    /** The TLS mode that an endpoint's scheme implies. */
    public enum Security {
        REQUIRED,
        NONE,
        OPTIONAL
    }

    /** Parses an endpoint: {@code host:port}, {@code http(s)://host:port} or {@code unix(s)://path}. */
    public static Endpoint of(String text) {
        // Schemes are case-insensitive.
        String scheme = text.substring(0, Math.max(0, text.indexOf(':'))).toLowerCase(Locale.ROOT);
        if (scheme.equals("unix") || scheme.equals("unixs")) {
            String rest = text.substring(scheme.length() + 1);
            String path = NativeText.of(rest.startsWith("//") ? rest.substring(2) : rest);
            Path file = Path.of(path).getFileName();
            Security security = scheme.equals("unixs") ? Security.REQUIRED : Security.OPTIONAL;
            return new Endpoint(text, path, file == null ? path : file.toString(), true, security);
        }
        if (text.contains("://")) {
            try {
                return ofUri(text, scheme, new URI(text));
            } catch (URISyntaxException e) {
                return plain(text);
            }
        }
        return plain(text);
    }

    private static Endpoint ofUri(String text, String scheme, URI uri) {
        String authority = uri.getRawAuthority() == null ? text : uri.getRawAuthority();
        return switch (scheme) {
            case "http" -> new Endpoint(text, authority, authority, false, Security.NONE);
            case "https" -> new Endpoint(text, authority, authority, false, Security.REQUIRED);
            default -> new Endpoint(text, text, authority, false, Security.OPTIONAL);
        };
    }

    private static Endpoint plain(String text) {
        return new Endpoint(text, text, text, false, Security.OPTIONAL);
    }

    /** Returns the host without the port, or the whole address if there is no port. */
    public String host() {
        int colon = address.lastIndexOf(':');
        String host = colon < 0 ? address : address.substring(0, colon);
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /**
     * Returns the port. If the address has no port, returns 443, which is gRPC's default. If the port is malformed,
     * returns -1.
     */
    public int port() {
        int colon = address.lastIndexOf(':');
        try {
            return colon < 0 ? 443 : Integer.parseInt(address.substring(colon + 1));
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
