package dev.quoin.api.host;

import java.io.IOException;
import java.nio.file.Path;

/** Disables encryption. */
final class NoSealing implements Sealing {
    @Override
    public boolean isOn() {
        return false;
    }

    @Override
    public Seal create(String owner) {
        throw new IllegalStateException("encryption is disabled");
    }

    @Override
    public Seal open(Path file, byte[] header, String owner) throws IOException {
        throw new IOException(file + " is encrypted, and no key was given: name it with --encryption-key-file or"
                + " --encryption-key-command");
    }
}
