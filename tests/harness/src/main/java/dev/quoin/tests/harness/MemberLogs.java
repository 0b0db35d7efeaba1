package dev.quoin.tests.harness;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps the logs of members in the directory {@code -Dquoin.tests.logs}, for the analysis of failed tests. */
final class MemberLogs {
    private MemberLogs() {}

    /** Opens the file {@code TEST-PID.log}. Without the property, the writer discards its text. */
    static PrintWriter create(long pid) {
        String directory = System.getProperty("quoin.tests.logs");
        if (directory == null) {
            return new PrintWriter(Writer.nullWriter());
        }
        try {
            Path file = Files.createDirectories(Path.of(directory)).resolve(callingTest() + "-" + pid + ".log");
            return new PrintWriter(Files.newBufferedWriter(file), true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String callingTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> frame.getClassName().endsWith("IT"))
                        .reduce((inner, outer) -> outer))
                .map(frame -> frame.getClassName().replaceFirst(".*\\.", "") + "." + frame.getMethodName())
                .orElse("background");
    }
}
