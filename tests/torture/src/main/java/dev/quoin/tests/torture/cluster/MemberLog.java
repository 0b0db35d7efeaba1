package dev.quoin.tests.torture.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The file that receives the output of all processes of a member. It is outside the member's volume. */
final class MemberLog {
    private static final int TAIL_BYTES = 8 << 10;
    private static final int TAIL_LINES = 12;
    private static final int SCAN_BYTES = 1 << 20;

    private final Path file;
    private long processStart;
    private long scanned;

    MemberLog(Path file) {
        this.file = file;
    }

    /** Returns the command prefix that appends the output of the next process to the file. */
    synchronized List<String> redirectNextProcess() {
        processStart = file.toFile().length();
        return List.of("sh", "-c", "exec \"$@\" >>\"$0\" 2>&1", file.toString());
    }

    /** Returns the last lines of the latest process. */
    synchronized String tail() {
        List<String> lines = read(Math.max(processStart, file.toFile().length() - TAIL_BYTES), TAIL_BYTES)
                .lines()
                .toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    }

    /** Searches the recent output of the latest process. */
    synchronized boolean contains(String text) {
        return recent().contains(text);
    }

    /** Returns the last MiB of the latest process's output. */
    synchronized String recent() {
        return read(Math.max(processStart, file.toFile().length() - SCAN_BYTES), SCAN_BYTES);
    }

    /** Returns the complete lines that were added since the previous call. */
    synchronized List<String> newLines() {
        String text = read(scanned, SCAN_BYTES);
        int end = text.length() == SCAN_BYTES ? SCAN_BYTES : text.lastIndexOf('\n') + 1;
        scanned += end;
        return text.substring(0, end).lines().toList();
    }

    /** Reads one character per byte, so that lengths are file offsets. */
    private String read(long offset, int limit) {
        int size = Math.clamp(file.toFile().length() - offset, 0, limit);
        if (size == 0) {
            return "";
        }
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[size];
            in.seek(offset);
            in.readFully(bytes);
            return new String(bytes, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
