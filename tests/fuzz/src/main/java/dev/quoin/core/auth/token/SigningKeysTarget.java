package dev.quoin.core.auth.token;

import static dev.quoin.tests.fuzz.Oracle.require;

import com.nimbusds.jose.JWSAlgorithm;
import dev.quoin.tests.fuzz.PemFiles;
import dev.quoin.tests.fuzz.Target;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a file as the public key and as the private key of {@code --auth-token}. */
public final class SigningKeysTarget implements Target {
    @Override
    public List<byte[]> seeds() throws IOException, GeneralSecurityException {
        return PemFiles.seeds(PemFiles.keys());
    }

    @Override
    public void run(byte[] input) {
        byte[] file = PemFiles.file(input);
        for (JWSAlgorithm algorithm : List.of(JWSAlgorithm.RS256, JWSAlgorithm.ES256, JWSAlgorithm.EdDSA)) {
            read(algorithm, file, null);
            read(algorithm, null, file);
        }
    }

    private static void read(JWSAlgorithm algorithm, byte @Nullable [] publicKey, byte @Nullable [] privateKey) {
        try {
            SigningKeys.of(algorithm, publicKey, privateKey);
        } catch (GeneralSecurityException e) {
            require(e.getMessage() != null, "the error has a message");
        }
    }
}
