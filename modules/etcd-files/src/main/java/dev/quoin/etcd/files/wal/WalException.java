package dev.quoin.etcd.files.wal;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown if an etcd WAL is invalid. The one-line message names the file, the offset and the expected content. */
public final class WalException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Reports a problem with a file or directory. */
    public WalException(Path path, String what) {
        super(path + ": " + what);
    }

    /** Reports a problem with the record at an offset. */
    public WalException(Path path, long offset, String what) {
        super(path + ": record at byte " + offset + ": " + what);
    }
}
