package dev.quoin.junit;

import dev.quoin.embedded.QuoinTls;
import dev.quoin.testkit.auth.Authority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Generates a test CA and a node certificate, once per process. */
final class Certificates {
    private static final Certificates OF_THIS_PROCESS = new Certificates();

    private final QuoinTls tls;

    private Certificates() {
        try {
            Path folder = Files.createTempDirectory("quoin-certificates-");
            Authority authority = Authority.named("quoin-junit");
            Path trusted = Files.writeString(folder.resolve("ca.crt"), authority.pem());
            authority
                    .certificate("quoin")
                    .hosts("127.0.0.1", "::1", "localhost")
                    .issue()
                    .write(folder, "node");
            tls = new QuoinTls(folder.resolve("node.crt"), folder.resolve("node.key"), trusted);
            for (Path file : new Path[] {folder, trusted, tls.certificate(), tls.key()}) {
                // Register the directory first, because files are deleted in reverse order of registration.
                file.toFile().deleteOnExit();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write certificates to the temporary directory", e);
        }
    }

    static QuoinTls tls() {
        return OF_THIS_PROCESS.tls;
    }
}
