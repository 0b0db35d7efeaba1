package com.example.ldap;

import dev.quoin.testkit.auth.Authority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;

/** Debian's OpenLDAP server on a loopback port. Its certificate is valid only for 127.0.0.1. */
record Slapd(Process process, int port, Path caFile) implements AutoCloseable {
    static final String PROGRAM = "/usr/sbin/slapd";

    private static final String CONFIGURATION = """
            include /etc/ldap/schema/core.schema
            include /etc/ldap/schema/cosine.schema
            moduleload /usr/lib/ldap/back_mdb
            allow bind_anon_dn
            TLSCertificateFile "%1$s/server.crt"
            TLSCertificateKeyFile "%1$s/server.key"
            database mdb
            suffix o=test
            directory "%1$s"
            """;

    static Slapd start(Path directory) throws Exception {
        Authority ca = Authority.named("directory");
        // GnuTLS cannot read the JDK's encoding of EC keys.
        KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        ca.certificate("server").hosts("127.0.0.1").with(keys).issue().write(directory, "server");
        Path caFile = Files.writeString(directory.resolve("ca.crt"), ca.pem());
        String file = Files.writeString(directory.resolve("slapd.conf"), CONFIGURATION.formatted(directory))
                .toString();
        Path entries = Path.of(Slapd.class.getResource("/directory.ldif").toURI());
        Process load = new ProcessBuilder(PROGRAM, "-Tadd", "-f", file, "-l", entries.toString()).start();
        if (load.waitFor() != 0) {
            throw new IOException(load.errorReader().readAllAsString());
        }
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Process server = new ProcessBuilder(PROGRAM, "-d", "0", "-f", file, "-h", "ldaps://127.0.0.1:" + port).start();
        for (int attempt = 0; attempt < 3000 && !server.waitFor(Duration.ofMillis(20)); attempt++) {
            try (Socket _ = new Socket("127.0.0.1", port)) {
                return new Slapd(server, port, caFile);
            } catch (IOException e) {
                // The server is not listening yet.
            }
        }
        server.destroyForcibly();
        throw new IOException("slapd did not start with " + file);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
