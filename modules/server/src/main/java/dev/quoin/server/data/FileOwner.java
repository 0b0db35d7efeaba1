package dev.quoin.server.data;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;

/**
 * Gives the files that a tool has created as root to the owner of the data directory, so that the member can use them.
 */
final class FileOwner {
    private FileOwner() {}

    /**
     * Gives root's files below a directory the directory's owner and group. Does nothing unless this process is root.
     */
    static void restore(Path directory) throws IOException {
        if (!"root".equals(System.getProperty("user.name"))) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            if (files instanceof SecureDirectoryStream<Path> secure) {
                PosixFileAttributes wanted = secure.getFileAttributeView(PosixFileAttributeView.class)
                        .readAttributes();
                if (!belongsToRoot(wanted)) {
                    restore(secure, wanted);
                }
            }
        }
    }

    /** Follows no symbolic link, because the owner of the directory could point one at any file. */
    private static void restore(SecureDirectoryStream<Path> files, PosixFileAttributes wanted) throws IOException {
        for (Path file : files) {
            Path name = file.getFileName();
            PosixFileAttributeView view =
                    files.getFileAttributeView(name, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            PosixFileAttributes found = view.readAttributes();
            if (found.isDirectory()) {
                try (SecureDirectoryStream<Path> inner = files.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
                    restore(inner, wanted);
                }
            }
            if (belongsToRoot(found) && (found.isDirectory() || found.isRegularFile())) {
                view.setGroup(wanted.group());
                view.setOwner(wanted.owner());
            }
        }
    }

    private static boolean belongsToRoot(PosixFileAttributes file) {
        return file.owner().getName().equals("root");
    }
}
