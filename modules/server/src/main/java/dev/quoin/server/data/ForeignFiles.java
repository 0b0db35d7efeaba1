package dev.quoin.server.data;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.internal.CostSlot;
import dev.quoin.core.cost.CostJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects a data directory before the first write. Like etcd, it only warns about files that it does not know, because
 * a member never modifies them. It refuses files that are recognizably a store, which a new member would hide.
 */
final class ForeignFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ForeignFiles.class);

    /**
     * Subdirectories that may exist in a new data directory. The file system creates {@code lost+found}, and
     * {@code fixtures} holds generated certificates.
     */
    private static final Set<String> HARMLESS = Set.of("lost+found", "fixtures");

    /** Matches the names of certificate and configuration files, which operators may keep in the data directory. */
    private static final Pattern SETTINGS = Pattern.compile(".+\\.(pem|crt|cer|key|csr|srl|conf|ya?ml|env)");

    /** Files left by an interrupted first startup, or after a member's data was deleted. */
    private static final Set<String> LEFTOVERS = Set.of(
            DataDirectory.LOCK,
            DataDirectory.IDENTITY_DRAFT,
            DataDirectory.JOINS_RESTORE,
            DataDirectory.LAST_COMMAND,
            DataDirectory.FLOORS,
            CostSlot.FILE,
            CostJournal.PROCESS_FILE,
            "forced",
            "forced-bump",
            "quota");

    /** The name that the Helm chart gives to the identity file of a directory that a restored one has replaced. */
    private static final String SUPERSEDED = DataDirectory.IDENTITY + ".superseded";

    private static final String SIDECAR = "Gardener's etcd-backup-restore has used this volume, and deletes a data"
            + " directory that is not in etcd's format: remove that sidecar, and then delete its file safe_guard";

    private ForeignFiles() {}

    /**
     * Refuses to create a member on a volume of Gardener's sidecar. No layout stops that program in a cluster with a
     * backup, so the member must not accept data there.
     */
    static void requireNoSidecar(Path path) {
        if (Files.exists(sidecarFile(path))) {
            throw new ConfigException("data directory " + path + " is beside " + sidecarFile(path) + ": " + SIDECAR);
        }
    }

    private static Path sidecarFile(Path path) {
        return path.toAbsolutePath().normalize().resolveSibling("safe_guard");
    }

    static void check(Path path) {
        try {
            check(path, names(path));
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(path, e);
        }
    }

    private static void check(Path path, List<String> names) throws IOException {
        Path member = path.resolve(DataDirectory.MEMBER);
        List<String> others = names.stream()
                .filter(n -> !HARMLESS.contains(n) && !n.equals(DataDirectory.MEMBER) && !DamagedFiles.isKept(n))
                .toList();
        if (Files.exists(member.resolve(DataDirectory.IDENTITY))) {
            warn(path, others);
            if (Files.exists(sidecarFile(path))) {
                LOG.atWarn().addKeyValue("file", sidecarFile(path)).log(SIDECAR);
            }
            return;
        }
        if (Files.exists(member.resolve(SUPERSEDED))) {
            throw new ConfigException("data directory " + path + " holds the data from before a restore: start the"
                    + " member on the restored directory; to use this data anyway, rename " + member.resolve(SUPERSEDED)
                    + " to " + DataDirectory.IDENTITY + " on every member");
        }
        if (names.contains(UnfinishedMember.NAME)) {
            throw new ConfigException("data directory " + path + " holds an unfinished restore or import, or an"
                    + " unfinished migration: run that command again, or delete " + path.resolve(UnfinishedMember.NAME)
                    + " to start without its data");
        }
        // A directory that cannot be listed is reported as inaccessible.
        if ((!names(member.resolve("snap")).isEmpty() && new EtcdDatabasePath(path).hasEtcdFiles())
                || names.contains("proxy")) {
            throw new ConfigException("data directory " + path + " belongs to etcd (it has "
                    + (names.contains("proxy") ? "proxy" : "member/snap")
                    + "): choose another --data-dir, or import its data with quoinutl import --from-etcd"
                    + (names.contains("proxy") ? "" : ", or in place with --import-etcd-data"));
        }
        // A repair has moved the member's files aside. The files that were beside them are not a reason to stop now.
        boolean repaired = names.stream().anyMatch(DamagedFiles::isKept);
        if (!repaired) {
            requireNoSidecar(path);
        }
        Path copy = UnfinishedMember.beside(path);
        if (!repaired && Files.exists(copy)) {
            throw new ConfigException("data directory " + path + " is the target of an unfinished quoinutl command: run"
                    + " that command again, or delete " + copy + " to start without its data");
        }
        if (names.contains(DataDirectory.MEMBER) && !isHarmless(member)) {
            throw new ConfigException("data directory " + path
                    + " is not empty and is not Quoin's (it has member): choose another --data-dir");
        }
        warn(path, others);
    }

    /** Returns true if the file may exist in a data or log directory that has no member yet. */
    static boolean mayPrecedeMember(Path file) {
        String name = String.valueOf(file.getFileName());
        return HARMLESS.contains(name) || DamagedFiles.isKept(name) || InPlaceImport.isKept(name);
    }

    private static void warn(Path path, List<String> others) {
        others.forEach(name -> LOG.atWarn()
                .addKeyValue("filename", name)
                .addKeyValue("data-dir", path)
                .log("found invalid file under data directory"));
    }

    /** Returns true if the file cannot hold data: a hidden file, a settings file, or a directory of only such files. */
    static boolean isHarmless(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.startsWith(".") || HARMLESS.contains(name) || LEFTOVERS.contains(name)) {
            return true;
        }
        if (!Files.isDirectory(file)) {
            return SETTINGS.matcher(name).matches();
        }
        for (String inside : names(file)) {
            if (!isHarmless(file.resolve(inside))) {
                return false;
            }
        }
        return true;
    }

    static List<String> names(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(f -> f.getFileName().toString()).sorted().toList();
        }
    }
}
