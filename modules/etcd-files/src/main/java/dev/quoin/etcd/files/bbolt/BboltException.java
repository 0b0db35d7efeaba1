package dev.quoin.etcd.files.bbolt;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown if a bbolt file is corrupt. The one-line message names the file, the page and the expected content. */
public final class BboltException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Reports a problem with the whole file. */
    public BboltException(Path file, String what) {
        super(file + ": " + what);
    }

    /** Reports a problem with one page. */
    public BboltException(Path file, long page, String what) {
        super(file + ": page " + Long.toUnsignedString(page) + ": " + what);
    }
}
