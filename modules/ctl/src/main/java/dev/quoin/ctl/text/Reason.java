package dev.quoin.ctl.text;

import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Derives short error descriptions from exceptions. Many Java exceptions have no message, or their message is only a
 * file name or host name. The description may therefore come from the exception's type or cause instead.
 */
public final class Reason {
    private static final int MAX_CAUSES = 10;

    private Reason() {}

    /** Returns the description of the first informative exception in the cause chain. */
    public static String of(Throwable failure) {
        Throwable each = failure;
        for (int i = 0; i < MAX_CAUSES && each != null; i++) {
            String words = words(each);
            if (words != null) {
                return words;
            }
            each = each.getCause();
        }
        return failure.getClass().getSimpleName();
    }

    /** Returns the description, prefixed with the file name if the exception provides one separately. */
    public static String withFile(Throwable failure) {
        return failure instanceof FileSystemException about && about.getFile() != null
                ? about.getFile() + ": " + of(failure)
                : of(failure);
    }

    /** Returns the description with a lowercase first letter, as Go formats operating system errors. */
    public static String ofSystem(Throwable failure) {
        return small(of(failure));
    }

    private static @Nullable String words(Throwable failure) {
        return switch (failure) {
            case NoSuchFileException e -> "no such file or directory";
            case AccessDeniedException e -> "permission denied";
            case NotDirectoryException e -> "not a directory";
            case FileAlreadyExistsException e -> "file exists";
            case DirectoryNotEmptyException e -> "directory not empty";
            case FileSystemException e -> e.getReason() == null ? null : small(e.getReason());
            case CharacterCodingException e -> "it is not UTF-8";
            case UnknownHostException e -> "no such host";
            case ClosedChannelException e -> "the connection was closed";
            case SocketException e -> e.getMessage() == null ? null : small(e.getMessage());
            case SocketTimeoutException e -> e.getMessage() == null ? "timed out" : small(e.getMessage());
            default -> message(failure);
        };
    }

    /** Returns the message, or null if it is blank or only repeats the cause. */
    private static @Nullable String message(Throwable failure) {
        String message = failure.getMessage();
        Throwable cause = failure.getCause();
        return message == null || message.isBlank() || cause != null && message.equals(cause.toString())
                ? null
                : message;
    }

    private static String small(String text) {
        boolean word = text.length() > 1 && Character.isLowerCase(text.charAt(1));
        return word ? text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1) : text;
    }
}
