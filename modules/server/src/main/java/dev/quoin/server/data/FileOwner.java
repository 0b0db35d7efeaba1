package dev.quoin.server.data;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the files that a tool has created as root to the owner of the data directory, so that the member can use them.
 */
public final class FileOwner {
    private static final Logger LOG = LoggerFactory.getLogger(FileOwner.class);

    private FileOwner() {}

    /**
     * Gives root's files below a directory the directory's owner and group. Does nothing unless this process is root.
     */
    static void restore(Path directory) throws IOException {
        if (!isRoot()) {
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

    /**
     * Gives a tree that root has just created the owner and group of another directory, unless that directory is root's
     * or is open to all users. A failure is only logged, because root may lack that right in a container.
     */
    public static void assign(Path created, Path model) {
        if (!isRoot()) {
            return;
        }
        try (DirectoryStream<Path> siblings = Files.newDirectoryStream(parentOf(created))) {
            PosixFileAttributes wanted = Files.readAttributes(model, PosixFileAttributes.class);
            if (siblings instanceof SecureDirectoryStream<Path> secure
                    && !belongsToRoot(wanted)
                    && !wanted.permissions().contains(PosixFilePermission.OTHERS_WRITE)) {
                restore(secure, created.getFileName(), wanted);
            }
        } catch (IOException e) {
            LOG.warn("cannot give {} the owner of {}: {}", created, model, DurableDirectories.reason(e));
        }
    }

    /** {@linkplain #assign Assigns} a new tree to the owner of its parent. */
    public static void inherit(Path created) {
        assign(created, parentOf(created));
    }

    private static Path parentOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Follows no symbolic link, because the owner of the directory could point one at any file. */
    private static void restore(SecureDirectoryStream<Path> files, PosixFileAttributes wanted) throws IOException {
        for (Path file : files) {
            restore(files, file.getFileName(), wanted);
        }
    }

    private static void restore(SecureDirectoryStream<Path> files, Path name, PosixFileAttributes wanted)
            throws IOException {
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

    private static boolean belongsToRoot(PosixFileAttributes file) {
        return file.owner().getName().equals("root");
    }
}
