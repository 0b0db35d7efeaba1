package dev.quoin.tests.compat.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jline.utils.ScreenTerminal;

/** Runs a command in a pseudo-terminal and emulates its screen. */
final class TerminalSession implements AutoCloseable {
    /** The util-linux program that creates the pseudo-terminal. */
    private static final Path SCRIPT = Path.of("/usr/bin/script");

    private static final long TIMEOUT_SECONDS = 30;

    /**
     * The escape sequence that asks a terminal which keyboard protocol it uses. It is removed from the output, because
     * the emulator would treat it as a cursor movement.
     */
    private static final String KEYBOARD_QUERY = "\u001b[?u";

    private final Process process;
    private final ScreenTerminal screen;

    private TerminalSession(Process process, int columns, int rows) {
        this.process = process;
        this.screen = new ScreenTerminal(columns, rows);
        Thread.ofPlatform().daemon().name("screen").start(this::show);
    }

    static boolean isPossible() {
        return Files.isExecutable(SCRIPT);
    }

    static TerminalSession start(int columns, int rows, List<String> words) throws IOException {
        String quoted = words.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        ProcessBuilder command = new ProcessBuilder(
                SCRIPT.toString(), "-qefc", "stty cols " + columns + " rows " + rows + "; exec " + quoted, "/dev/null");
        command.environment().keySet().removeIf(name -> name.startsWith("ETCD") || name.startsWith("QUOIN"));
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        command.environment().put("TERM", "xterm");
        command.environment().put("SHELL", "/bin/sh");
        return new TerminalSession(command.redirectErrorStream(true).start(), columns, rows);
    }

    private void show() {
        char[] chunk = new char[4096];
        try (Reader output = new InputStreamReader(process.getInputStream(), UTF_8)) {
            for (int read = output.read(chunk); read >= 0; read = output.read(chunk)) {
                synchronized (this) {
                    screen.write(new String(chunk, 0, read).replace(KEYBOARD_QUERY, ""));
                    notifyAll();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the screen content without trailing spaces or blank lines. */
    synchronized String text() {
        return screen.toString()
                .lines()
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"))
                .stripTrailing();
    }

    /** Waits until the screen content matches, and returns it. */
    synchronized String await(String what, Predicate<String> wanted) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!wanted.test(text())) {
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                throw new AssertionError("the screen does not show " + what + ":\n" + text());
            }
            wait(left);
        }
        return text();
    }

    void type(String keys) throws IOException {
        process.getOutputStream().write(keys.getBytes(UTF_8));
        process.getOutputStream().flush();
    }

    int exitCode() throws InterruptedException {
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError("the command did not exit:\n" + text());
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
