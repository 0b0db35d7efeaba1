package dev.quoin.cli.print;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Objects;

/**
 * The standard output of a tool, which ends the process if a write fails. A {@code PrintStream} would hide the failure.
 *
 * <p>SIGPIPE ends a Go program that writes to a pipe without a reader. The JVM ignores that signal, so this stream
 * exits silently with the code that a shell reports for it. Shutdown hooks run, and must not write to this stream.
 */
public final class StandardOutput extends OutputStream {
    private static final int FAILED = 1;
    private static final int BROKEN_PIPE = 128 + 13;

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private final boolean ignoresErrors;

    /**
     * Creates the stream.
     *
     * @param ignoresErrors true to continue after any error but a broken pipe, as etcd's tools do
     */
    public StandardOutput(boolean ignoresErrors) {
        this.ignoresErrors = ignoresErrors;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            if (isBrokenPipe(e)) {
                System.exit(BROKEN_PIPE);
            }
            if (!ignoresErrors) {
                System.err.println("Error: cannot write to standard output: " + e.getMessage());
                System.exit(FAILED);
            }
        }
    }

    /** Compares an error with that of a pipe without a reader, because Java reports only a localized message. */
    private static boolean isBrokenPipe(IOException failure) {
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
            }
            return false;
        } catch (IOException e) {
            return Objects.equals(e.getMessage(), failure.getMessage());
        }
    }
}
