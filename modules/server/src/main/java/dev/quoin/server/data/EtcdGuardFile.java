package dev.quoin.server.data;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.support.Fsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps etcd and Quoin from using each other's log directories. If etcd finds no {@code *.wal} file in its log
 * directory, it starts a new cluster and removes the directory. If the directory has {@code *.wal} files but etcd can
 * read none of them, etcd exits without changing anything. Every Quoin log directory therefore contains a guard file: a
 * {@code .wal} file that etcd cannot read.
 */
public final class EtcdGuardFile {
    static final String FILE = "quoin.wal";

    private static final String SUFFIX = ".wal";
    private static final String TEXT =
            "The files in this folder are the log of a Quoin member. This one keeps etcd from taking it for an"
                    + " empty folder of its own.\n";

    private EtcdGuardFile() {}

    /**
     * Checks that a directory does not hold an etcd WAL.
     *
     * @throws ConfigException naming the directory, if it does
     */
    public static void requireNotEtcds(String what, Path log) {
        try (Stream<Path> files = Files.list(log)) {
            Optional<String> foreign = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX) && !name.equals(FILE))
                    .findFirst();
            if (foreign.isPresent()) {
                throw new ConfigException(what + " " + log + " belongs to etcd (it has " + foreign.get()
                        + "): choose another, or import etcd's data with quoinutl import --from-etcd");
            }
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(what, log, e);
        }
    }

    /** Durably creates the guard file in a log directory, unless it exists. */
    public static void place(Path log) {
        Path file = log.resolve(FILE);
        if (Files.exists(file)) {
            return;
        }
        try {
            // The directory is new to this member, and its creator may not have synced its name.
            Fsync.ancestors(log);
            create(file);
            Fsync.directory(log);
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess("log directory", log, e);
        }
    }

    private static void create(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer text = ByteBuffer.wrap(TEXT.getBytes(StandardCharsets.US_ASCII));
            while (text.hasRemaining()) {
                channel.write(text);
            }
            channel.force(true);
        }
    }

    /** Returns true if the file is the guard file. */
    public static boolean is(Path file) {
        return file.endsWith(FILE);
    }
}
