package dev.quoin.auth.tls.material;

import dev.quoin.auth.tls.config.Side;
import dev.quoin.auth.tls.config.Side.NamedFile;
import dev.quoin.auth.tls.pem.BadFileException;
import dev.quoin.auth.tls.pem.FileBytes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A snapshot of the contents of the client-side or peer-side TLS files. Changes are detected by comparing contents,
 * because modification times are unreliable if a file is replaced by swapping a symbolic link.
 */
final class FileSet {
    private final Map<String, byte[]> contents = new HashMap<>();

    private FileSet() {}

    /** Reads all configured files. */
    static FileSet read(Side side) throws BadFileException {
        FileSet files = new FileSet();
        files.add(side.own().certificate());
        files.add(side.own().key());
        files.add(side.dialling().certificate());
        files.add(side.dialling().key());
        files.add(side.trusted());
        files.add(side.revoked());
        return files;
    }

    /** Reads only the CA file and the revocation list. */
    static FileSet readTrust(Side side) throws BadFileException {
        FileSet files = new FileSet();
        files.add(side.trusted());
        files.add(side.revoked());
        return files;
    }

    private void add(NamedFile file) throws BadFileException {
        if (file.isGiven() && !contents.containsKey(file.path())) {
            contents.put(file.path(), FileBytes.read(file));
        }
    }

    /** Returns these files with the member's own certificates and keys from another snapshot. */
    FileSet withPairsOf(FileSet other, Side side) {
        FileSet mixed = new FileSet();
        mixed.contents.putAll(contents);
        for (NamedFile file : List.of(
                side.own().certificate(),
                side.own().key(),
                side.dialling().certificate(),
                side.dialling().key())) {
            if (file.isGiven()) {
                mixed.contents.put(file.path(), other.of(file));
            }
        }
        return mixed;
    }

    byte[] of(NamedFile file) {
        return Objects.requireNonNull(contents.get(file.path()), file.path());
    }

    boolean isSameAs(FileSet other) {
        return contents.keySet().equals(other.contents.keySet())
                && contents.entrySet().stream()
                        .allMatch(entry -> Arrays.equals(entry.getValue(), other.contents.get(entry.getKey())));
    }
}
