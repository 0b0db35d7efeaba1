package dev.quoin.server.utl;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Writes lines in large chunks, because standard output is not buffered. */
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
    }

    /** Flushes the remaining output. */
    @Override
    public void close() {
        endLine();
        write();
    }
}
