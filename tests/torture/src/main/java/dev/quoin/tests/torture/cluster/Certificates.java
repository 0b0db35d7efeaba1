package dev.quoin.tests.torture.cluster;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Handshake;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The CA of a cluster. All members share one certificate. */
final class Certificates {
    private final Authority authority = Authority.named("torture");

    /** Writes the members' certificate files, and returns the flags that require mutual TLS with them. */
    Map<String, String> write(Path directory, List<String> addresses) {
        try {
            Files.writeString(directory.resolve("ca.crt"), authority.pem());
            authority
                    .certificate("member")
                    .hosts(addresses.toArray(String[]::new))
                    .issue()
                    .write(directory, "member");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> flags = new HashMap<>();
        for (String prefix : List.of("--", "--peer-")) {
            flags.put(prefix + "cert-file", directory.resolve("member.crt").toString());
            flags.put(prefix + "key-file", directory.resolve("member.key").toString());
            flags.put(prefix + "trusted-ca-file", directory.resolve("ca.crt").toString());
            flags.put(prefix + "client-cert-auth", "true");
        }
        return flags;
    }

    /** Returns the context of a client whose certificate identifies the user {@code root}. */
    SslContext root() {
        return Handshake.grpc(authority.certificate("root").issue(), authority);
    }
}
