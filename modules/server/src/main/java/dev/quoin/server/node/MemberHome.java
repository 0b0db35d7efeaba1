package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.support.Fsync;
import dev.quoin.api.support.PrivateFiles;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.node.start.BootstrapPlan;
import dev.quoin.server.config.DefaultDataDirectory;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.data.DamagedFiles;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.DiskReserve;
import dev.quoin.server.data.DurableDirectories;
import dev.quoin.server.data.EtcdGuardFile;
import dev.quoin.server.data.MemberFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A data directory that is verified to match the configured backend and engine.
 *
 * @param plan the member's bootstrap plan
 * @param log the log directory
 * @param directoryId the data directory ID
 */
record MemberHome(DataDirectory directory, BootstrapPlan plan, Path log, long directoryId) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberHome.class);

    /** Matches the segments and received snapshots. A log directory may also hold the files of other programs. */
    private static final Pattern LOG_FILES = Pattern.compile(
            "\\p{XDigit}{16}-\\p{XDigit}{16}\\.log|\\p{XDigit}{16}\\.snap|(next|incoming[-0-9]*)\\.tmp");

    /**
     * Opens the data directory.
     *
     * @param bootstrap called if the member has no data
     */
    static MemberHome open(NodeOptions options, InitialMembers founders, Supplier<BootstrapPlan> bootstrap) {
        DataDirectory directory = DataDirectory.open(options.identity().dataDir());
        try {
            return open(options, founders, bootstrap, directory);
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private static MemberHome open(
            NodeOptions options, InitialMembers founders, Supplier<BootstrapPlan> bootstrap, DataDirectory directory) {
        Optional<MemberFile> found = directory.identity();
        LOG.atInfo()
                .addKeyValue("data-dir", options.identity().dataDir())
                .addKeyValue("dir-type", found.isPresent() ? "member" : "empty")
                .log(found.isPresent() ? "server has already been initialized" : "initialize and start server");
        if (found.isEmpty()) {
            requireNoFormerMember(options);
        }
        BootstrapPlan plan = found.map(known -> BootstrapPlan.again(
                        known.identity(), NodeConfigs.start(options, founders), directory.joinsRestore()))
                .orElseGet(bootstrap);
        MemberFile member = found.orElseGet(() -> MemberFile.create(
                plan.identity(), options.plugins().backend(), options.plugins().consensus()));
        requireSame(options, member);
        Path log = log(options, directory);
        if (found.isEmpty() || options.joining().forceNew()) {
            // The records belong to a former member, or to the cluster from which this directory may have been copied.
            directory.forgetFormerCluster();
        }
        if (found.isEmpty()) {
            directory.recordJoinsRestore(plan.joinsRestore());
            directory.record(member);
        }
        if (options.identity().hasDefaultDataDir()) {
            DefaultDataDirectory.link(
                    options.identity().name(), options.identity().dataDir());
        }
        directory.guardAgainstEtcd(log);
        restrict(directory, log);
        // A marker that is still here is ignored on purpose. It must not start a repair at some later time.
        new DamagedFiles(options.identity().dataDir(), options.identity().walDir()).unmark();
        return new MemberHome(directory, plan, log, member.directoryId());
    }

    /** Hides existing files from other users. A volume may forbid that, which is no reason to stay down. */
    private static void restrict(DataDirectory directory, Path log) {
        try {
            try {
                PrivateFiles.restrictFilesIn(log, LOG_FILES);
            } finally {
                PrivateFiles.restrict(directory.member());
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("error", e.toString())
                    .log("cannot restrict the member's files to its user; other users may be able to read them");
        }
    }

    /**
     * Checks the directory against the configuration.
     *
     * @throws ConfigException if another backend or engine wrote the data
     */
    static void requireSame(NodeOptions options, MemberFile member) {
        requireSame(options, "backend", member.backend(), options.plugins().backend());
        requireSame(options, "consensus", member.consensus(), options.plugins().consensus());
    }

    private static void requireSame(NodeOptions options, String what, String wrote, String chosen) {
        if (!wrote.equals(chosen)) {
            throw new ConfigException("data directory " + options.identity().dataDir() + " was written with --" + what
                    + "=" + wrote + ", not "
                    + chosen + ": start it with --" + what + "=" + wrote
                    + ", or move the data with quoin utl migrate");
        }
    }

    /**
     * Checks the surroundings of a directory without an identity.
     *
     * @throws ConfigException if they hold data that a new member would hide or replay
     */
    static void requireNoFormerMember(NodeOptions options) {
        Path log = options.identity().walDir();
        if (log != null && Files.isDirectory(log)) {
            requireNoFormerLog(options, log);
        }
        if (!options.joining().existing()) {
            DataDirectory.requireNoMisplacedMember(options.identity().dataDir());
        }
    }

    /** A new member that replayed its predecessor's log would never become ready. */
    private static void requireNoFormerLog(NodeOptions options, Path log) {
        try (Stream<Path> files = Files.list(log)) {
            if (files.anyMatch(
                    file -> file.getFileName().toString().matches("\\p{XDigit}{16}-\\p{XDigit}{16}\\.log"))) {
                throw new ConfigException("data directory " + options.identity().dataDir() + " is empty, but --wal-dir "
                        + log + " is not: mount the data volume, or, if it is lost, move the log away too");
            }
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess("--wal-dir", log, e);
        }
    }

    private static Path log(NodeOptions options, DataDirectory directory) {
        if (options.identity().walDir() == null) {
            EtcdGuardFile.requireNotEtcds("log directory", directory.log());
            return directory.log();
        }
        DataDirectory.requireLogAt(
                options.identity().dataDir(), options.identity().walDir());
        try {
            Path log = DurableDirectories.create(options.identity().walDir());
            EtcdGuardFile.requireNotEtcds("--wal-dir", log);
            return log;
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(
                    "--wal-dir", options.identity().walDir(), e);
        }
    }

    /**
     * Ends the wait for restored data. A snapshot from an etcd leader drops the history, and a member that restarted
     * with the marker would then drop that leader's messages.
     */
    void finishJoiningRestore() {
        try {
            directory.forgetJoinsRestore();
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("error", e.toString()).log("failed to delete member/joins-restore");
        }
    }

    /**
     * Renames the log that a move to {@code --wal-dir} has left in the default directory. A start or a tool without the
     * flag would take it for the current one, and lose all later writes. Call this only after the member has become
     * ready, which shows that its log is the right one.
     */
    void retireFormerLog(Path dataDir) {
        Path usual = DataDirectory.logAt(dataDir);
        try {
            if (DataDirectory.isInUse(dataDir, usual) && !log.toRealPath().startsWith(usual.toRealPath())) {
                Path retired = usual.resolveSibling("wal.outdated-" + System.currentTimeMillis());
                Fsync.rename(usual, retired);
                directory.guardAgainstEtcd(log);
                LOG.atWarn()
                        .addKeyValue("path", retired)
                        .log("renamed the outdated log that --wal-dir has replaced; you can delete it");
            }
        } catch (IOException | ConfigException e) {
            LOG.atError()
                    .addKeyValue("path", usual)
                    .addKeyValue("error", e.toString())
                    .log("cannot rename the outdated log that --wal-dir has replaced; delete it");
        }
    }

    /** Returns the reserved disk space, releasing part of it if a volume is already full. */
    DiskReserve reserve() {
        Path member = directory.member();
        DiskReserve reserve = log.startsWith(member) ? new DiskReserve(member) : new DiskReserve(member, log);
        reserve.beforeStart();
        return reserve;
    }

    @Override
    public void close() {
        directory.close();
    }
}
