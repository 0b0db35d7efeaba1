package dev.quoin.tests.torture.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A text file that is renamed to {@code NAME.1} when it is full, so that a long run uses bounded disk space. */
final class RotatingLog {
    private static final long MAX_CHARS = 64 << 20;

    private final Path file;
    private Writer writer;
    private long chars;

    RotatingLog(Path file) {
        this.file = file;
        try {
            writer = Files.newBufferedWriter(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void write(String line) {
        try {
            if (chars > MAX_CHARS) {
                writer.close();
                Files.move(file, Path.of(file + ".1"), StandardCopyOption.REPLACE_EXISTING);
                writer = Files.newBufferedWriter(file);
                chars = 0;
            }
            writer.append(line).append('\n');
            chars += line.length() + 1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void flush() {
        try {
            writer.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
