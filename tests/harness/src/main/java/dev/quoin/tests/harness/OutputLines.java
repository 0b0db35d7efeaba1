package dev.quoin.tests.harness;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Collects the lines of a process's output stream and lets tests wait for them. A dedicated thread drains the stream,
 * so that the process never blocks on a full pipe.
 */
public final class OutputLines {

    private final String name;
    private final List<String> lines = new ArrayList<>();
    private boolean ended;

    OutputLines(String name, InputStream stream) {
        this(name, stream, new PrintWriter(Writer.nullWriter()));
    }

    /** Also writes each line to {@code copy}, and closes it at the end of the stream. */
    OutputLines(String name, InputStream stream, PrintWriter copy) {
        this.name = name;
        Thread.ofPlatform().daemon().name("read " + name).start(() -> read(stream, copy));
    }

    /** Returns the lines received so far. */
    public synchronized List<String> soFar() {
        return List.copyOf(lines);
    }

    /** Waits for the stream to end and returns all lines. */
    public List<String> toEnd(Duration timeout) {
        await(timeout, "its end", all -> Optional.ofNullable(ended ? all : null));
        return soFar();
    }

    /** Waits until at least {@code count} lines have arrived. */
    public void awaitCount(int count, Duration timeout) {
        await(timeout, count + " lines", all -> Optional.ofNullable(all.size() >= count ? all : null));
    }

    /** Returns the first matching line, waiting for it if necessary. */
    public String awaitLine(Predicate<String> wanted, Duration timeout, String what) {
        return await(timeout, what, all -> all.stream().filter(wanted).findFirst());
    }

    /**
     * Waits until {@code probe} returns a result for the lines collected so far. The probe runs again whenever new
     * lines arrive.
     *
     * @throws AssertionError on timeout, or if the stream ends first; the message contains all lines
     */
    private synchronized <T> T await(Duration timeout, String what, Function<List<String>, Optional<T>> probe) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            Optional<T> result = probe.apply(lines);
            if (result.isPresent()) {
                return result.get();
            }
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (ended || left <= 0) {
                throw new AssertionError(name + (ended ? " ended" : " timed out after " + timeout) + " before " + what
                        + ":\n  " + String.join("\n  ", lines));
            }
            pause(left);
        }
    }

    @SuppressWarnings("WaitNotInLoop") // The only caller, await, loops.
    private void pause(long millis) {
        try {
            wait(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + name, e);
        }
    }

    private void read(InputStream stream, PrintWriter copy) {
        try (copy;
                BufferedReader reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                add(line);
                copy.println(line);
            }
        } catch (IOException e) {
            add("(unreadable: " + e.getMessage() + ")");
        } finally {
            end();
        }
    }

    private synchronized void add(String line) {
        lines.add(line);
        notifyAll();
    }

    private synchronized void end() {
        ended = true;
        notifyAll();
    }
}
