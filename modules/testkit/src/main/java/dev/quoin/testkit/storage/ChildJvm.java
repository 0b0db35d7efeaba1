package dev.quoin.testkit.storage;

import dev.quoin.testkit.crash.JavaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A child JVM with this JVM's class path, module path and flags, controlled by lines of text. Closing kills it. */
final class ChildJvm implements AutoCloseable {
    private final Process process;
    private final BufferedReader output;
    private final Writer input;

    private ChildJvm(Process process) {
        this.process = process;
        output = process.inputReader(StandardCharsets.UTF_8);
        input = new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8);
    }

    static ChildJvm start(Class<?> main, List<String> arguments, String... flags) throws IOException {
        return new ChildJvm(JavaCommand.start(main, arguments, flags));
    }

    /** Returns the next output line, or null if the process has exited. */
    @Nullable
    String read() throws IOException {
        return output.readLine();
    }

    void write(String line) throws IOException {
        input.write(line + "\n");
        input.flush();
    }

    /** Kills the JVM forcibly, without a shutdown. */
    void kill() throws InterruptedException {
        // Use the handle: Process.destroyForcibly would close the streams and lose the last output.
        process.toHandle().destroyForcibly();
        process.waitFor();
    }

    @Override
    public void close() throws InterruptedException {
        kill();
    }
}
