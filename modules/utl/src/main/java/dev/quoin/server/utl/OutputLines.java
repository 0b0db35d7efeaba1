package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Writes lines in large chunks and stops at the first failed write, so that a reader such as {@code head} does not wait
 * for gigabytes of unwanted output.
 */
final class OutputLines implements AutoCloseable {
    private static final int PIECE = 1 << 16;

    private final PrintStream out;
    private final StringBuilder chunk = new StringBuilder();

    OutputLines(PrintStream out) {
        this.out = out;
    }

    /**
     * Ends the previous line and starts a new one.
     *
     * @return the buffer for the line's text
     * @throws ConfigException if the output is closed or full
     */
    StringBuilder line() {
        endLine();
        if (chunk.length() >= PIECE) {
            write();
        }
        return chunk;
    }

    private void endLine() {
        if (!chunk.isEmpty()) {
            chunk.append('\n');
        }
    }

    private void write() {
        byte[] bytes = chunk.toString().getBytes(StandardCharsets.UTF_8);
        chunk.setLength(0);
        out.write(bytes, 0, bytes.length);
        if (out.checkError()) {
            throw new ConfigException("cannot write to standard output");
        }
    }

    /** Flushes the remaining output. */
    @Override
    public void close() {
        endLine();
        write();
    }
}
