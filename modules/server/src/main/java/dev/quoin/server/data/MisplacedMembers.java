package dev.quoin.server.data;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Finds a member's files near the data directory of a new cluster, which usually means that the path is wrong. */
final class MisplacedMembers {
    /** The levels of subdirectories that are searched. The last one holds {@code etcd/data/member}. */
    private static final int DEPTH = 3;

    /** Matches the log segments of Quoin and of etcd. */
    private static final Pattern LOG_SEGMENT = Pattern.compile("\\p{XDigit}{16}-\\p{XDigit}{16}\\.(log|wal)");

    /** Matches the names that a data directory gets by default, from Debian's service or from the program. */
    private static final Pattern DEFAULT_NAME = Pattern.compile("default|.*\\.(etcd|quoin)");

    private final Path path;

    private MisplacedMembers(Path path) {
        this.path = path;
    }

    /** Refuses a directory that holds a member's files in another place, or that has a default name below a member. */
    static void refuse(Path path) {
        try {
            // After a repair, the member joins its cluster.
            if (ForeignFiles.names(path).stream().noneMatch(DamagedFiles::isKept)) {
                new MisplacedMembers(path).check();
            }
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    private void check() throws IOException {
        Path absolute = path.toAbsolutePath().normalize();
        Path above = absolute.getParent();
        if (above != null
                && DEFAULT_NAME.matcher(String.valueOf(absolute.getFileName())).matches()
                && isMember(above.resolve(DataDirectory.MEMBER))) {
            throw misplaced(above.resolve(DataDirectory.MEMBER));
        }
        search(path, 0);
    }

    private void search(Path directory, int depth) throws IOException {
        boolean isNamedMember = directory.endsWith(DataDirectory.MEMBER);
        if (Files.isDirectory(directory) && !Files.isExecutable(directory) && (depth == 1 || isNamedMember)) {
            throw wouldHide(directory + " cannot be read, and may hold a member: change its owner, or move it away");
        }
        // In other directories, a file with the name "identity" alone may belong to another program.
        if (depth == 0 || isNamedMember ? isMember(directory) : hasStore(directory)) {
            throw isNamedMember
                    ? misplaced(directory)
                    : wouldHide(directory + " holds the content of a directory named member: move that into "
                            + path.resolve(DataDirectory.MEMBER));
        }
        List<String> names = depth == 0 || Files.isReadable(directory) ? ForeignFiles.names(directory) : List.of();
        if (names.stream().anyMatch(name -> LOG_SEGMENT.matcher(name).matches())) {
            throw wouldHide(directory + " holds a member's log: check --data-dir and --wal-dir");
        }
        for (String name : names) {
            Path inside = directory.resolve(name);
            if (depth < DEPTH && !isSetAside(inside) && Files.isDirectory(inside)) {
                search(inside, depth + 1);
            }
        }
    }

    /** Returns true for hidden directories, and for those that an operator or a tool has renamed on purpose. */
    private static boolean isSetAside(Path directory) {
        String name = String.valueOf(directory.getFileName());
        return name.startsWith(".")
                || (name.matches("member[-._].+") && !isMember(directory.resolve(DataDirectory.MEMBER)))
                || ForeignFiles.mayPrecedeMember(directory);
    }

    private static boolean isMember(Path directory) {
        return Files.exists(directory.resolve(DataDirectory.IDENTITY)) || hasStore(directory);
    }

    private static boolean hasStore(Path directory) {
        return Files.isRegularFile(directory.resolve("snap/db"))
                || (Files.exists(directory.resolve(DataDirectory.IDENTITY))
                        && Files.exists(directory.resolve("store")));
    }

    private ConfigException misplaced(Path member) {
        return wouldHide(member + " holds a member's data: set --data-dir="
                + member.resolve("..").normalize() + ", or move that data away");
    }

    private ConfigException wouldHide(String reason) {
        return new ConfigException("data directory " + path + " would start an empty cluster, although " + reason);
    }
}
