package dev.quoin.benchmarks.cli;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Formats an exception as a one-line error message. */
final class Errors {
    private Errors() {}

    static String line(Exception e) {
        String message = e.getMessage() == null ? e.toString() : e.getMessage().replace('\n', ' ');
        // The message of these two exceptions is only the file name.
        return switch (e) {
            case NoSuchFileException missing when missing.getReason() == null -> message + ": no such file";
            case AccessDeniedException denied when denied.getReason() == null -> message + ": access denied";
            default -> message;
        };
    }
}
