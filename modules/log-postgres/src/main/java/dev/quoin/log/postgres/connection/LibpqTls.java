package dev.quoin.log.postgres.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.config.ConfigException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives the TLS parameters of a libpq URL their libpq meaning. The driver has parameters with the same names, but it
 * ignores the CA file unless {@code sslmode} is {@code verify-ca} or {@code verify-full}.
 */
final class LibpqTls {
    private LibpqTls() {}

    /**
     * Returns parameters with which the driver verifies the server whenever libpq would insist on it.
     *
     * @param parameters URL-encoded {@code name=value} pairs, with the driver's names
     * @param defaults the directory of the default certificate files
     * @throws ConfigException if the URL asks for the system's CAs, which the driver cannot read
     */
    static List<String> translate(List<String> parameters, Path defaults) {
        String mode = value(parameters, "sslmode", "prefer");
        String authority = value(parameters, "sslrootcert", "");
        if (authority.equals("system")) {
            throw new ConfigException("--postgres-url has sslrootcert=system, which is unsupported:"
                    + " name the CA file, with sslmode=verify-full");
        }
        Path file = authority.isEmpty() ? defaults.resolve("root.crt") : Path.of(authority);
        if (!mode.equalsIgnoreCase("require") || !Files.exists(file)) {
            return parameters;
        }
        return parameters.stream()
                .map(pair -> pair.startsWith("sslmode=") ? "sslmode=verify-ca" : pair)
                .toList();
    }

    /** Returns the last value of a parameter, which is the one that libpq and the driver use. */
    private static String value(List<String> parameters, String name, String absent) {
        for (String pair : parameters.reversed()) {
            if (pair.startsWith(name + "=")) {
                return URLDecoder.decode(pair.substring(name.length() + 1), UTF_8);
            }
        }
        return absent;
    }
}
